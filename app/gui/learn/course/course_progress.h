#pragma once

// Exports, imports and merges a student's progress in all labs, to move it to another browser or desktop.

#include "base/result.h"
#include "gui/learn/course/lab_info.h"
#include "lab/saved_run.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace halab::app {

struct CourseProgress {
    /// The maximum number of labs in an imported progress file, and the file's maximum size in bytes.
    static constexpr std::size_t labsMax = 500, bytesMax = 1024UL * 1024;

    struct LabEntry {
        /// The student's score and completion state in this lab. The field `hasSavedRun` is ignored.
        LabProgress result;
        std::optional<lab::SavedRun> run = {}; ///< the run to resume, if any
    };
    std::map<QString, LabEntry> labs; ///< the started labs, by id
};

/// Serializes the progress as:
///   {"halab_progress":1,"labs":{"ID":{"score":57,"finished":false,"step":"…","finished_at":"…","run":{…}}}}
std::string toJson(const CourseProgress& progress);
/// Parses and validates the untrusted JSON of a student's course progress file. The error message is a complete
/// sentence for the user.
Result<CourseProgress> parseCourseProgress(std::string_view text);
/// Returns true if `text`, the beginning of a file, contains the marker key of a progress file.
bool looksLikeProgress(std::string_view text);

/// Merges a lab's imported progress with its local progress. Takes the better result, and separately the saved run that
/// got further. Ignores the imported run if only `local` has finished the lab. Returns std::nullopt if the import
/// improves nothing.
std::optional<CourseProgress::LabEntry> mergeLabProgress(
    const CourseProgress::LabEntry& local, const CourseProgress::LabEntry& imported);

/// Loads the progress of all started labs from the settings.
CourseProgress loadCourseProgress();
/// Merges `imported` into the settings and returns the ids of the labs that changed.
QStringList importCourseProgress(const CourseProgress& imported);

} // namespace halab::app
