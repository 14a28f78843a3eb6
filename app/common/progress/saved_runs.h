#pragma once

#include "base/result.h"
#include "exercise/guide_view.h"
#include "lab/saved_run.h"

#include <QString>

#include <optional>

namespace halab::app {

/// Stores unfinished exercise runs in the settings, so that "Continue" can resume them. The student's edits may contain
/// secrets, so they are in a separate file that only its owner can read.
class SavedRuns {
public:
    /// Returns the saved run of this lab, or std::nullopt if there is none to resume.
    static std::optional<lab::SavedRun> load(const QString& labId);
    /// Adds the stored edits to `run`, if they belong to it.
    static lab::SavedRun withEdits(const QString& labId, const lab::SavedRun& run);
    /// Saves the steps completed so far, so that the run can be resumed. Deletes the saved run if the exercise is
    /// finished. Saves nothing before the first complete step or edit. A saved run with more completed steps is
    /// overwritten only if `startedOver` is true. Returns false if an earlier saved run was kept instead. `written`
    /// is as for overwrite().
    static bool save(const QString& labId, const lab::GuideView& guide, const std::string& timing,
        std::uint64_t seed = 0, bool startedOver = false, Status* written = nullptr);
    /// Replaces the saved run unconditionally, for example with an imported one. `written` receives the error if the
    /// edits cannot be written.
    static void overwrite(const QString& labId, const lab::SavedRun& run, Status* written = nullptr);
};

} // namespace halab::app
