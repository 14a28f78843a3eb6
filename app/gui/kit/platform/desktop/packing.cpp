#include "gui/kit/platform/packing.h"

namespace halab::app {

std::string packedCourse() { return {}; }

LearningRecord loadLearningRecord() { return {}; }

void saveLearningRecord(const LearningRecord&) { }

} // namespace halab::app
