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

  # They may use a new account for each card. But an office has many cards behind one address, too.
  # So this fires only if three in four of them were used for very little, and only for accounts
  # that are less than a day old.
  - name: many cards in small purchases from one address
    when: >
      purchase.total < dollars(5)
      && account.ageSeconds < 86400
      && address.cardTotals.filter(total, total < dollars(5)).size() > 5
      && address.cardTotals.filter(total, total < dollars(5)).size() * 4 >= address.cards * 3
    then: decline
    ifUnknown: skip

  - name: many declined cards of one account
    when: account.declinedCards > 5
    then: decline
    ifUnknown: skip

  # Regular buyers who share an address with a thief can go on buying.
  - name: mostly declined cards from one address
    when: >
      account.ageSeconds < 86400
      && address.declinedCards > 5
      && address.declinedCards * 4 >= address.cards * 3
    then: decline
    ifUnknown: skip

  - name: more cards than anybody has
    when: account.cards > 12
    then: decline
    ifUnknown: skip

  - name: very many cards
    when: account.cards > 10
    then: review
    ifUnknown: skip
