/** What the demo sellers say about their goods, by title. A `|` separates paragraphs. */

const clothing = {
  'Trail Shoe':
    'A light shoe for rough paths, with 4 mm lugs that hold on wet rock and a firm cap over the toes. The mesh dries fast, but it is not waterproof.|Size 42 only, 290 g each. It suits a medium to wide foot.',
  'Rain Jacket':
    'Keeps out a whole day of rain: taped seams, a hood that turns with your head, and vents under the arms. It has no lining, so leave room for a layer.|Recycled polyester, 340 g. Wash at 30 °C, without softener.',
  'Wool Sweater':
    'A thick crew neck with a band of zigzags across the chest. The lambswool is warm even when damp, and a little rough on bare skin.|Regular fit. Wash it by hand, and dry it flat.',
  'Canvas Backpack':
    'Holds 22 litres: a 15 inch laptop, lunch and a spare layer. The waxed canvas sheds a shower, and gets creases and marks with the years.|Leather straps, brass buckles, 900 g. It has no hip belt.',
  'Leather Belt':
    'Cut from one piece of vegetable-tanned hide, 35 mm wide, with a solid brass buckle. It is stiff for the first weeks.|Five holes, for a waist of 80 to 95 cm.',
  'Knit Hat':
    'Soft merino with a deep cuff that covers the ears twice. The bobble is sewn on and does not come off.|One size, for heads of 54 to 60 cm. Wash it by hand.',
  'Running Shorts':
    'Thin, quick-drying shorts with a mesh liner and a flat waistband. The zip pocket takes a key and a card, but no phone.|The inseam is 13 cm. Wash at 40 °C.',
  'Linen Shirt':
    'An airy short-sleeved shirt for hot days, of washed European linen. It creases, as all linen does, and gets softer with each wash.|Relaxed fit: between two sizes, take the smaller. One chest pocket, and buttons of corozo nut.',
  'Ski Gloves':
    'Padded gloves with a waterproof membrane and a goatskin palm, warm down to about −12 °C. The long cuff goes over your sleeve.|They do not work on a touchscreen.',
  'Sports Socks':
    'One pair, cushioned at heel and toe, with a flat seam that does not rub. They reach the middle of the calf.|Mostly cotton, for sizes 39 to 44.',
}

const books = {
  'Sailing Alone':
    'The log of a summer in a seven-metre boat, from the Baltic to the Hebrides. There is more waiting for weather in it than storm.|264 pages, with six charts.',
  'The Salt Road':
    'In 1540 a carter’s widow takes over her husband’s route across the Alps, and his debts. A slow novel that rewards patience.|432 pages.',
  'Birds of the Coast':
    'The 140 species of northern shores, each painted at rest and in flight. Those that are easily confused share a page.|320 pages. It leaves out rare visitors.',
  'Field Guide to Clouds':
    'Learn the ten kinds of cloud, and what each says about the next hours. It needs no physics.|176 pages, with 200 photographs.',
  'Bread in Five Steps':
    'One method, explained thoroughly, and then thirty loaves that follow from it. You need scales, an oven and a day’s notice.|208 pages. All amounts are in grams.',
  'The Last Lighthouse':
    'A keeper spends his final winter on the rock with the engineer who has come to replace him. A short novel for two voices.|188 pages.',
  'Night Trains':
    'Twelve journeys by sleeper, from Lisbon to Narvik, and the people met in the corridor. These are stories, not timetables.|296 pages.',
  'Small Gardens':
    'Twenty plans for yards and balconies of under 30 square metres, with lists of plants for sun and for shade.|192 pages, written for a temperate climate.',
  'Maps We Lost':
    'Islands that never were and rivers that moved: forty old maps, and how each mistake lasted so long.|240 large pages in colour.',
  'Chess for Two':
    'A course for two beginners who learn together, in 24 evenings. Each ends with a game to play. Club players will find nothing new.|160 pages.',
  'The Quiet Forest':
    'A forester returns to the valley of her childhood to count what still lives there. A novel in four seasons.|280 pages.',
  'Letters from Oslo':
    'A year of letters home from a young baker abroad: funny about the language, frank about the dark.|216 pages.',
  'Every Knot':
    'Not quite every one, but the sixty that sailors and climbers really use, each drawn step by step.|128 pages. Rope is not included.',
}

const kitchen = {
  'Cast Iron Pan':
    'Holds its heat for a proper crust, on any hob and in the oven. It comes seasoned. Dry it after washing, or it will rust.|Small: 20 cm, 1.4 kg. Large: 28 cm, 2.6 kg.',
  'Copper Kettle':
    'Spun copper with a tin lining, for gas and electric hobs, but not for induction. It darkens unless you polish it.|Small: 1 litre. Large: 2 litres.',
  'Oak Cutting Board':
    'Solid oiled oak, 3 cm thick, with a groove for juices. Each has its own grain. Keep it out of the dishwasher.|Small: 30 × 20 cm. Large: 45 × 30 cm.',
  'Chef Knife':
    'A forged stainless blade that is thin behind the edge and easy to sharpen. It is not made for bones or frozen food.|Small: 16 cm. Large: 21 cm.',
  'Ceramic Bowl':
    'Stoneware, glazed by hand, so no two are quite alike. Safe in the dishwasher and the microwave.|Small: 14 cm, for breakfast. Large: 24 cm, for the table.',
  'Tea Pot':
    'A round pot whose spout does not drip, with a steel strainer that gives loose leaves room.|Small: 0.5 litres, for two cups. Large: 1.2 litres.',
  'Coffee Grinder':
    'A hand mill with steel burrs and 18 settings. One cup takes about a minute. It does not grind fine enough for espresso.|Small: 20 g of beans. Large: 45 g.',
  'Pepper Mill':
    'Turned beech with a ceramic grinder, which also takes dry salt. The knob sets it from fine to cracked.|Small: 12 cm. Large: 22 cm.',
  'Glass Jar':
    'Keeps flour, rice and beans dry. The opening is wide enough for a scoop. It is not meant for preserving.|Small: 0.5 litres. Large: 1.5 litres.',
  'Baking Tray':
    'Heavy aluminium that browns evenly and does not warp. It has no coating, so use paper.|Small: 33 × 23 cm. Large: 45 × 33 cm. Measure your oven first.',
  'Rolling Pin':
    'Smooth, untreated beech, heavy enough to do some of the work. Wipe it clean, and never soak it.|Small: 25 cm. Large: 40 cm.',
  'Salad Spinner':
    'Dries leaves in ten turns of the crank. The basket is a colander, too. Wash the lid by hand.|Small: 2.5 litres. Large: 5 litres.',
}

const electronics = {
  'Wireless Headphones':
    'Closed over-ear headphones that cancel the drone of engines well, and voices less so. A charge lasts 30 hours.|250 g. The pads and the battery can be replaced.',
  'USB-C Charger 65 W':
    'Charges a laptop at 65 W, or a laptop and a phone at 45 W and 20 W. For 100 to 240 V.|It comes without a cable.',
  'Desk Lamp LED':
    'An arm that stays where you put it, and 600 lumens without flicker, from warm to daylight.|It uses 8 W. The LEDs are built in.',
  'Bluetooth Speaker':
    'Fills a room or a picnic for 12 hours, and survives a splash. Voices are clear; do not expect deep bass.|540 g. It charges by USB-C.',
  'Mechanical Keyboard':
    'A compact board with tactile switches that you can swap without soldering. People nearby will hear you type.|US layout, no number pad, USB-C cable.',
  'Vertical Mouse':
    'Holds your hand as in a handshake, which spares the wrist. It takes a few days to get used to.|For right hands only. One AA battery lasts six months.',
  'Power Bank 20 Ah':
    'Charges a phone about four times, at up to 30 W. With 74 Wh it may fly in hand luggage.|390 g. Filling it takes three hours.',
  'Webcam 1080p':
    'A sharp picture at 30 frames a second, with autofocus and a shutter that you slide shut. It gets grainy in dim rooms.|It needs no driver.',
  'Smart Plug':
    'Switches up to 2,300 W by schedule or from your phone, and measures what is used. It needs no account.|For indoors, and for 2.4 GHz Wi-Fi only.',
  'E-Reader 7 inch':
    'A paper-like screen with a warm front light, and buttons to turn the page. A charge lasts for weeks.|16 GB, for EPUB and PDF. It shows no colours.',
}

const garden = {
  'Tomato Seeds':
    'An old variety with sweet, uneven fruit. Sow indoors in March, and plant out after the last frost. It needs a stake.|About 25 seeds in a packet.',
  'Clay Flower Pot':
    'Unglazed terracotta that lets roots breathe, with a hole for drainage. Bring it in before a hard frost.|18 cm across.',
  'Pruning Shears':
    'Bypass blades that cut green wood of up to 20 mm cleanly. Blade and spring can be replaced.|For right hands of medium size.',
  'Watering Can':
    'Holds five litres, and is well balanced when full. The rose is gentle enough for seedlings, and comes off.|Empty it before winter.',
  'Bird Feeder':
    'A roof keeps the seed dry, and the floor comes out for cleaning. Tits and finches love it. So do squirrels.|It comes with a cord, but without seed.',
  'Lavender Plant':
    'A hardy plant in its second year, which flowers from June and draws bees. It wants sun and poor, dry soil.|About 20 cm tall on arrival, and 50 cm when grown.',
  'Garden Gloves':
    'Thin enough to pick out a weed, with a coated palm that grips when wet. Rose thorns get through.|One size. Wash at 30 °C.',
  'Solar Path Light':
    'Push it into the ground, and it comes on at dusk. It marks a path rather than lighting it.|Eight hours after a sunny day, and two in winter.',
  'Compost Bucket':
    'Takes the peelings of about three days. A charcoal filter in the lid keeps the smell in.|Five litres. Change the filter twice a year.',
  'Herb Seeds':
    'Basil, parsley and chives for a bright windowsill. Parsley takes up to four weeks to come up.|Each packet is enough for six pots.',
  'Hand Trowel':
    'A stainless blade that does not bend in clay, with marks for the depth of bulbs.|31 cm long. Oil the ash handle once a year.',
}

const vintage = {
  'Film Camera':
    'A manual 35 mm camera of the 1970s with a 50 mm lens. We have run a film through it, and renewed the light seals.',
  'Record Player':
    'A belt-driven deck for 33 and 45 rpm, with a new belt and stylus. It needs an amplifier with a phono input.',
  'Brass Compass':
    'A pocket compass of about 1930. The needle settles on north, but take a modern one into the hills.',
  'Wooden Chess Set':
    'All 32 turned pieces, with a folding board of 36 cm that holds them. The king is 7 cm tall.',
  Typewriter:
    'A portable machine of the 1960s, cleaned and with a fresh ribbon. Every key strikes. It weighs 5 kg.',
  'Pocket Watch':
    'Wound by hand, once a day. It was serviced this year, and keeps time to about a minute a day.',
  'Enamel Mug':
    'A steel camp mug of 0.3 litres. The rim gets hot, and it must not go into a microwave.',
  'Radio 1962':
    'A valve radio for FM and medium wave, with a new mains lead. It takes half a minute to warm up.',
  'Travel Trunk':
    'A wooden trunk with metal corners, 80 × 50 × 45 cm. The catches close, but the key is lost.',
  'Jigsaw Puzzle': 'A puzzle of 500 pieces. We have laid it out once, and none is missing.',
  'Denim Jacket':
    'Heavy denim of the 1990s, freshly washed. It measures 54 cm across the chest, like a size M.',
  'Road Bicycle':
    'A steel frame of 56 cm with twelve gears, new tyres and new brake pads. It has no lights.',
}

const everyday = {
  'Gift Card Envelope':
    'Thick recycled paper, just large enough for a card or a folded note.|It is only the envelope: nothing is inside.',
  'Cotton Tote Bag':
    'Sturdy cotton with handles that go over the shoulder. It carries 10 kg.|38 × 42 cm. It shrinks a little in the first wash.',
  'Beeswax Candle':
    'Pure beeswax with a cotton wick. It smells faintly of honey, and of nothing else.|It burns for about 20 hours.',
  'Notebook A5':
    'Sewn, so that it lies flat. Ink does not show through, but markers do.|160 dotted pages.',
  'Pencil Set':
    'Cedar pencils from hard to soft, for writing and sketching.|They come sharpened, and have no erasers.',
  Umbrella:
    'Ribs of fibreglass bend in a gust and spring back. It is 105 cm across.|It does not fold small enough for a bag.',
  'Water Bottle':
    'Double-walled steel keeps drinks cold for a day, or hot for ten hours.|0.6 litres. Wash it by hand.',
  'Picnic Blanket':
    'Soft on top and waterproof below, with room for four who like each other.|150 × 180 cm. Sponge it clean.',
}

const byTitle = new Map(
  [clothing, books, kitchen, electronics, garden, vintage, everyday].flatMap(
    Object.entries<string>,
  ),
)

/** Second-hand goods are sold one by one, each in its own state. */
const states = new Map([
  ['worn', 'This one has been used a lot, and shows it: expect scratches and faded colour.'],
  ['good', 'This one has small marks, which you see only from close by.'],
  ['like new', 'This one was hardly used. We have found no mark on it.'],
])

export function descriptionOf(title: string, variant: string): string {
  return [byTitle.get(title)?.split('|') ?? [], states.get(variant) ?? []].flat().join('\n\n')
}
