#include "gui/kit/platform/packing.h"

namespace halab::app {

std::string packedCourse() { return {}; }

LearningRecord earlierLearning() { return {}; }

void reportLearning(const LearningRecord&) { }

} // namespace halab::app
