/** Finds a symbol for an item without a picture, or for a category, by its words. */
import {
  Armchair,
  Backpack,
  Bike,
  Bird,
  BookOpen,
  Cable,
  Camera,
  Coffee,
  CookingPot,
  Footprints,
  Gem,
  Gift,
  Guitar,
  Hammer,
  Headphones,
  Keyboard,
  Lamp,
  Laptop,
  type LucideIcon,
  Milk,
  Package,
  Pencil,
  Puzzle,
  Shirt,
  Smartphone,
  Sprout,
  Tent,
  Umbrella,
  Utensils,
  Volleyball,
  Watch,
} from 'lucide-preact'

const wordsOf: readonly (readonly [LucideIcon, string])[] = [
  [Armchair, 'chair stool table shelf sofa furniture pillow mattress home'],
  [Backpack, 'backpack bag wallet trunk basket case'],
  [Bike, 'bicycle bike helmet saddle'],
  [Bird, 'bird pet animal'],
  [BookOpen, 'book novel magazine comic'],
  [Cable, 'cable charger usb plug battery power'],
  [Camera, 'camera film photo tripod webcam'],
  [Coffee, 'coffee tea mug cup teapot'],
  [CookingPot, 'kitchen pan pot kettle bowl toaster blender baking'],
  [Footprints, 'shoe boot sandal sock sneaker'],
  [Gem, 'necklace ring jewel gold'],
  [Gift, 'gift everyday'],
  [Guitar, 'guitar violin instrument'],
  [Hammer, 'hammer tool drill wrench ladder'],
  [Headphones, 'audio music headphone speaker radio electronic'],
  [Keyboard, 'keyboard mouse typewriter'],
  [Lamp, 'lamp light lantern candle'],
  [Laptop, 'laptop computer monitor screen printer'],
  [Milk, 'bottle jar vase'],
  [Pencil, 'pencil pen paper notebook office'],
  [Puzzle, 'puzzle game chess toy'],
  [Shirt, 'shirt jacket sweater coat dress scarf glove hat clothing'],
  [Smartphone, 'phone tablet'],
  [Sprout, 'garden plant seed flower herb'],
  [Tent, 'tent camping outdoor hammock hiking'],
  [Umbrella, 'umbrella rain'],
  [Utensils, 'knife fork spoon food'],
  [Volleyball, 'sport ball racket'],
  [Watch, 'watch clock compass vintage'],
]

const symbols = new Map(
  wordsOf.flatMap(([icon, words]) => words.split(' ').map((word) => [word, icon])),
)

/** That of the first word that has one. */
export function symbolFor(texts: readonly string[]): LucideIcon {
  const words = texts.flatMap((text) => text.toLowerCase().split(/\P{L}+/u))
  const found = words.map((word) => symbols.get(word) ?? symbols.get(word.replace(/s$/, '')))
  return found.find((icon) => icon !== undefined) ?? Package
}
