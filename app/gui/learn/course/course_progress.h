#pragma once

// How far a student has come with all labs, as one value: to take it to another browser or desktop.

#include "base/result.h"
#include "gui/learn/course/lab_info.h"
#include "lab/saved_run.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace halab::app {

struct CourseProgress {
    static constexpr std::size_t labsMax = 500, bytesMax = 1024UL * 1024;

    struct Lab {
        LabProgress result; ///< `isKept` says nothing here
        std::optional<lab::SavedRun> run = {}; ///< to go on with
    };
    std::map<QString, Lab> labs; ///< by their ids; those that were begun
};

/// {"halab_progress":1,"labs":{"ID":{"score":57,"finished":false,"step":"…","finished_at":"…","run":{…}}}}
std::string toJson(const CourseProgress& progress);
/// Of a text from outside. The error is a sentence.
Result<CourseProgress> progressFrom(std::string_view text);
/// By the beginning of a file.
bool looksLikeProgress(std::string_view text);

/// `here`, with what `other` has more: the better result, and the run that is further. Nothing if it has no more.
std::optional<CourseProgress::Lab> improved(const CourseProgress::Lab& here, const CourseProgress::Lab& other);

/// What the settings have.
CourseProgress keptProgress();
/// Improves the settings by it, and returns the ids of the labs that have changed.
QStringList bringProgress(const CourseProgress& brought);

} // namespace halab::app
