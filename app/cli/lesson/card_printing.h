#pragma once

#include "common/progress/takeaway_card.h"

namespace halab::app {

class LessonPage;

/// Prints the card with which a lesson in a terminal ends.
void printCard(LessonPage& page, const TakeawayCard& card);

} // namespace halab::app
