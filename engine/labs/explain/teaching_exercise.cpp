#include "explain/teaching_exercise.h"

#include "base/i18n.h"
#include "base/json.h"
#include "base/text.h"
#include "explain/cause_catalog.h"

#include <algorithm>
#include <array>

namespace halab::explain {

std::span<const TeachingExercise> teachingExercises()
{
    static constexpr auto exercises = std::to_array<TeachingExercise>({
        {0, "why-two", "single"},
        {1, "silence-sync", "silenced"},
        {3, "three-ways-to-leave", "slept"},
        {4, "when-will-it-ring", "long-group-wait shared-group news reminder"},
        {5, "tell-every-one",
            "alerts-through-load-balancer alerts-spread alertmanager-not-told alert-on-one-alertmanager"},
        {6, "one-label-too-many", "replica-label-in-alerts"},
        {7, "ill-pager",
            "peer-timeout-too-short peer-timeout-long unconfirmed retries no-answer receiver-not-reached "
            "receiver-fails slow-receiver"},
        {8, "watchdog", "no-dead-mans-switch dead-mans-switch-muted no-heartbeat heartbeat-goes-on heartbeat-rare"},
        {9, "split-brain", "cluster-not-connected gossip-lost gossip-cut"},
        {10, "silence-in-a-split", "silences-differ"},
        {11, "ghost", "flush-before-last-in-line overtaken"},
        {12, "two-histories", "queries-take-turns"},
        {13, "one-store-for-two", "same-external-labels"},
        {14, "false-all-clear", "starts-again for-not-restored ran-out"},
        {15, "two-opinions", "servers-disagree targets-differ prometheus-servers-differ"},
        {16, "watch-the-watchers",
            "nobody-watches down-without-alert not-scraped no-rule-for-up no-rule-for-peers rule-on-one-server"},
        {17, "rolling-upgrade", "inhibition-lapsed"},
        {18, "name-each-other", "join-failed"},
        {19, "half-a-reload", "alertmanager-configs-differ reload-failed"},
        {20, "lost-silences", "not-saved-yet"},
        {22, "four-mistakes", "shared-data-folder"},
        {23, "name-the-cause", "two-routes two-integrations"},
        {25, "killed-by-a-probe", "killed-while-replaying"},
        {26, "drained-together", "same-node drained-together budget-blocks-drains"},
        {27, "tcp-is-not-enough", "gossip-half-open hidden-by-tcp"},
    });
    return exercises;
}

const TeachingExercise* findTeachingExercise(std::string_view findingId)
{
    const std::string_view name = canonicalCauseName(findingId);
    const auto exercises = teachingExercises();
    const auto found = std::ranges::find_if(exercises, [name](const TeachingExercise& exercise) {
        return std::ranges::contains(splitAt(exercise.findingIds, ' '), name);
    });
    return found == exercises.end() ? nullptr : &*found;
}

std::string formatExerciseCommand(std::string_view findingId)
{
    const TeachingExercise* exercise = findTeachingExercise(findingId);
    if (exercise == nullptr)
        return {};
    return formatText(I18n::tr("Exercise %1 teaches this: halab run %1"), {std::to_string(exercise->number)});
}

std::string formatExerciseReference(std::string_view findingId)
{
    const TeachingExercise* exercise = findTeachingExercise(findingId);
    if (exercise == nullptr)
        return {};
    return formatText(I18n::tr("Exercise %1 of the course teaches this."), {std::to_string(exercise->number)});
}

void writeExerciseField(json::Writer& out, std::string_view findingId)
{
    if (const TeachingExercise* exercise = findTeachingExercise(findingId))
        out.key("exercise").beginObject().field("number", exercise->number).field("lab", exercise->lab).endObject();
}

} // namespace halab::explain
