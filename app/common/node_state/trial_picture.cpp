#include "common/node_state/trial_picture.h"

#include "base/i18n.h"
#include "common/node_state/state_history.h"
#include "host/vocabulary.h"
#include "lab/recording/recorded_snapshot_builder.h"
#include "lab/recording/recording.h"

#include <algorithm>
#include <memory>
#include <variant>

namespace halab::app {

Result<TrialPicture> makeTrialPicture(std::string_view recording, const lab::GuideView& guide, int step)
{
    constexpr std::chrono::seconds cardUpdateDelay{1}; // a card may need a poll to show the effect of an event
    const auto run = lab::readRecording(recording);
    HALAB_TRY(run);
    std::vector<Event> events;
    Time shownAt = run->result.at;
    for (const auto& entry : run->entries) {
        const auto* recorded = std::get_if<lab::RecordedEvent>(&entry);
        if (!recorded)
            continue;
        events.push_back(recorded->event);
        if (recorded->event.kind == kind::notificationReceived)
            shownAt = std::min<Time>(run->result.at, recorded->event.at + cardUpdateDelay);
    }
    lab::RecordedSnapshotBuilder builder(run->lab);
    for (const auto& entry : run->entries)
        if (const auto* change = std::get_if<lab::ViewChange>(&entry); change && change->at <= shownAt)
            builder.apply(*change);
    auto snapshot = builder.snapshot();
    snapshot.now = shownAt;
    snapshot.guide = guide;
    StateHistory history;
    history.add(events);
    auto state = history.at(snapshot, guide.steps.at(std::size_t(step)).topologyOptions);
    state.isOfCopy = true;
    return TrialPicture{.banner = formatText(
                            I18n::tr("You see a simulated copy of your cluster, in the drill “%1”."), {run->lab.title}),
        .snapshot = std::make_shared<const lab::Snapshot>(std::move(snapshot)),
        .state = std::move(state),
        .events = std::make_shared<const std::vector<Event>>(std::move(events))};
}

} // namespace halab::app
