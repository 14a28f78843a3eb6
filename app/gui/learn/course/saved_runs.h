#pragma once

#include "exercise/guide_view.h"
#include "lab/saved_run.h"

#include <QString>

#include <optional>

namespace halab::app {

/// Exercises that were left before their end, in the settings: what "Continue" goes on with.
class SavedRuns {
public:
    /// Nothing where there is nothing to go on with.
    static std::optional<lab::SavedRun> load(const QString& labId);
    /// A finished exercise has nothing to go on with. A run of before that is further stays, unless the student has
    /// `startedOver` and finished a step since. Returns false where it does: the place to go on is that one's.
    static bool save(const QString& labId, const lab::GuideView& guide, const std::string& timing,
        std::uint64_t seed = 0, bool startedOver = false);
    /// One from elsewhere, in the place of what is there.
    static void keep(const QString& labId, const lab::SavedRun& run);
};

} // namespace halab::app
