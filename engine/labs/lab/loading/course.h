#pragma once

// Loads the course: the exercises and the order in which they are taught. Exercises are discovered from their folders,
// and labs/course.yaml arranges them in chapters and tracks.

#include "lab/loading/loader.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

/// A chapter as declared in course.yaml.
struct ChapterPlan {
    std::string title;
    std::string prerequisites; ///< What students should know beforehand.
    std::vector<std::string> exercises; ///< The folder names of the chapter's exercises.
    std::string challenge = {}; ///< Folder of the chapter's final challenge; may be empty.
};

/// A schedule of selected labs that fits a given amount of teaching time.
struct CourseTrack {
    /// A lab or a break in the schedule.
    struct Item {
        std::string lab; ///< Folder of the lab; empty for a break.
        /// Duration in minutes, for every view of the timetable. For a lab, loadCourse() adds the discussion. The
        /// track's first lab also includes the opening, and its last one the closing.
        int minutes = 0;
    };

    std::string id, title, description;
    std::string ending; ///< Shown when the student finishes the last open lab of the track.
    int discussionMinutes = 0; ///< The time after each lab, in which a talk shows its demo.
    int openingMinutes = 0, closingMinutes = 0; ///< The time for a talk's first and last pages.
    std::vector<std::vector<Item>> days;
    bool isMainPath = false; ///< The start page shows this track first.
};

/// The parsed content of course.yaml.
struct CoursePlan {
    std::vector<ChapterPlan> chapters;
    std::vector<CourseTrack> tracks;
    /// The symptoms that each lab explains, by folder name: one translatable text of phrases between semicolons.
    std::map<std::string, std::string> symptoms = {};
    std::string prologue = {}; ///< The folder of the lab that has the number 0. May be empty.
};

/// Parses `labsFolder`/course.yaml strictly. Returns an empty plan if the file does not exist.
Result<CoursePlan> loadCoursePlan(const Disk& disk, const std::string& labsFolder);

/// A chapter with the exercises that were found on disk.
struct CourseChapter {
    /// The chapter's title. Empty for the extra chapter that collects the exercises not listed in course.yaml.
    std::string title;
    std::string prerequisites;
    std::vector<ExerciseSummary> exercises;
    bool endsWithChallenge = false; ///< The last of `exercises` is a challenge.
};

/// What the course adds to a lab's own summary.
struct CourseEntry {
    int number = 0; ///< From 1, or 0 for the prologue. Exercises and challenges are numbered separately.
    bool isChallenge = false;
    std::vector<std::string> symptoms = {}; ///< In the current language, followed by those in English.

    /// Returns the number as the command line takes it: "7", or "C2" for a challenge.
    std::string label() const { return (isChallenge ? "C" : "") + std::to_string(number); }
};

struct Course {
    std::vector<CourseChapter> chapters; ///< The course's chapters. Chapters without any exercise are omitted.
    std::map<std::string, CourseEntry> entries; ///< One for each lab in `chapters`, by ExerciseSummary::folder.
    std::vector<ExerciseSummary> practice; ///< The labs with incidents. They are in no chapter, and have no number.
    /// The course's teaching schedules. Missing or unreadable labs are removed from each schedule.
    std::vector<CourseTrack> tracks;
    std::vector<std::string> missingExercises; ///< Listed in course.yaml, but not found on disk.
    std::optional<Error> error; ///< Error in course.yaml. If set, all exercises are in one chapter.
};

/// Returns all exercises in `labsFolder`, each once, arranged according to course.yaml.
Course loadCourse(const Disk& disk, const std::string& labsFolder);

} // namespace halab::lab
