# Agora's rules are in usual-rules.yaml. These are those of 0.2.0, whose servers watch this file
# during a rolling upgrade. So it must stay, and have nothing that they do not understand.

review:
  # If nobody decides within this time, the purchase is refused (or write: approve).
  limitMinutes: 60
  atLimit: refuse

rules:
  # Thieves find out which stolen cards work by making a small purchase with each.
  - name: many cards in small purchases of one account
    when: purchase.total < 1000 && account.cardTotals.filter(total, total < 1000).size() > 5
    then: decline
    ifUnknown: skip

  # They may use a new account for each card. But an office has many cards behind one address, too.
  # So this fires only if three in four of them were used for very little.
  - name: many cards in small purchases from one address
    when: >
      purchase.total < 500
      && address.cardTotals.filter(total, total < 500).size() > 5
      && address.cardTotals.filter(total, total < 500).size() * 4 >= address.cards * 3
    then: decline
    ifUnknown: skip

  - name: many declined cards of one account
    when: account.declinedCards > 5
    then: decline
    ifUnknown: skip

  - name: mostly declined cards from one address
    when: address.declinedCards > 5 && address.declinedCards * 4 >= address.cards * 3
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
