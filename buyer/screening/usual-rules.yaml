# The rules that screen each purchase before its card is used. docs/reference/screening.md lists the facts.
#
# To change them, copy this file and name the copy in SCREENING_RULES. To try them first:
#   ./agora screening test my-rules.yaml
#
# The first rule that fires decides. If none does, the purchase is allowed.
#   when:       a condition in CEL (https://cel.dev). Put it in quotes if it begins with !
#   then:       allow, decline or review
#   ifUnknown:  allow, decline, review or skip: what happens when its facts cannot be had
#
# Write amount("19.99") for a price in your currency. dollars(10) is roughly as much as ten US
# dollars: 10.00 EUR, 1000 JPY, 3.000 KWD, 3000.00 HUF. A plain number counts minor units.

review:
  # If nobody decides within this time, the purchase is refused (or write: approve).
  limitMinutes: 60
  atLimit: refuse

rules:
  # Thieves find out which stolen cards work by making a small purchase with each.
  - name: many cards in small purchases of one account
    when: >
      purchase.total < dollars(10)
      && account.cardTotals.filter(total, total < dollars(10)).size() > 5
    then: decline
    ifUnknown: skip

  - name: many declined cards of one account
    when: account.declinedCards > 5
    then: decline
    ifUnknown: skip

  - name: more cards than anybody has
    when: account.cards > 12
    then: decline
    ifUnknown: skip

  # A review authorizes the card, which tells a thief whether it works. So keep all rules that
  # decline above this line.

  - name: very many cards
    when: account.cards > 10
    then: review
    ifUnknown: skip

  # Thieves may use a new account for each card. But strangers share addresses, in an office or a
  # mobile network, so an address is only a reason for a review. These rules leave out accounts
  # that are a day old, and those without a card, which pay at pickup.
  - name: many cards in small purchases from one address
    when: >
      purchase.total < dollars(5)
      && account.ageSeconds < 86400
      && account.cards > 0
      && address.cardTotals.filter(total, total < dollars(5)).size() > 5
      && address.cardTotals.filter(total, total < dollars(5)).size() * 4 >= address.cards * 3
    then: review
    ifUnknown: skip

  - name: mostly declined cards from one address
    when: >
      account.ageSeconds < 86400
      && account.cards > 0
      && address.declinedCards > 5
      && address.declinedCards * 4 >= address.cards * 3
    then: review
    ifUnknown: skip
