#include "gui/kit/platform/packing.h"

#include <emscripten/val.h>

namespace halab::app {

std::string packedCourse() { return emscripten::val::global("packing").call<std::string>("course"); }

LearningRecord loadLearningRecord()
{
    const auto earlier = emscripten::val::global("packing")["earlier"];
    const auto text = [&](const char* name) { return QString::fromStdString(earlier[name].as<std::string>()); };
    return {.status = {}, .score = 0, .location = text("location"), .data = text("data")};
}

void saveLearningRecord(const LearningRecord& record)
{
    emscripten::val::global("packing").call<void>(
        "report", record.status.toStdString(), record.score, record.location.toStdString(), record.data.toStdString());
}

} // namespace halab::app
