#include "explain/causes.h"

#include "base/human_duration.h"
#include "base/words.h"
#include "explain/rulings.h"
#include "explain/words.h"

#include <algorithm>
#include <array>
#include <span>
#include <string_view>

namespace halab::explain {

namespace causes_detail {

struct Cause {
    std::string_view name;
    Ruling (*rule)(const Repeat& repeat);
};

/// The causes to test, in order, if both notifications belong to one group history.
constexpr std::array withinGroup{
    Cause{"servers-disagree", rulings::serversDisagree},
    Cause{"ran-out", rulings::ranOut},
    Cause{"resolved-missed", rulings::resolvedMissed},
    Cause{"overtaken", rulings::overtaken},
    Cause{"news", rulings::news},
    Cause{"reminder", rulings::reminder},
    Cause{"two-alerts", rulings::twoAlerts},
    Cause{"two-routes", rulings::twoRoutes},
    Cause{"unconfirmed", rulings::unconfirmed},
    Cause{"forgotten", rulings::forgotten},
    Cause{"not-connected", rulings::apart},
    Cause{"udp-blocked", rulings::udpBlocked},
    Cause{"gossip-lost", rulings::gossipLost},
    Cause{"short-turn", rulings::shortTurn},
    Cause{"slept", rulings::slept},
};

constexpr std::array acrossGroups{
    Cause{"new-receiver", rulings::newReceiver},
    Cause{"two-integrations", rulings::twoIntegrations},
    Cause{"two-configurations", rulings::twoConfigurations},
    Cause{"regrouped", rulings::regrouped},
    Cause{"two-alerts", rulings::twoAlerts},
    Cause{"two-routes", rulings::twoRoutes},
};

std::span<const Cause> causesOf(const Repeat& repeat)
{
    if (&repeat.history == &repeat.earlier)
        return withinGroup;
    return acrossGroups;
}

/// Returns the fallback diagnosis for a trace, for which there are no further logs to ask for.
Ruling whatIsSeen(const Repeat& repeat)
{
    return {.answer = filled(Words::tr("%1 came from %2, %3 after one from %4. HA Lab does not know why."),
                {rulings::theMessage(repeat), repeat.again.member,
                    formatHumanDuration(repeat.again.cameAt() - repeat.before.cameAt()), repeat.before.member}),
        .because = Words::tr("None of the causes that it knows fits the events below.")};
}

/// Returns the fallback diagnosis, which names the logs that would help.
Ruling whatIsMissing(const Repeat& repeat)
{
    if (repeat.again.source.event != 0)
        return whatIsSeen(repeat);
    const auto quiet = quietMembers(repeat.record);
    const bool isLogMissing = repeat.before.member.empty() || repeat.again.member.empty();
    return {
        .answer = filled(Words::tr("The logs do not say why the %1 notification came."), {ordinalWords(repeat.number)}),
        .because = !quiet.empty()
            ? filled(Words::tr("To find out, you need a log of %1 with --log.level=debug."), {quiet})
            : isLogMissing ? Words::tr("To find out, you also need the log of the other Alertmanager.")
                           : Words::tr("None of the known causes fits these logs. The receiver's log may say more."),
    };
}

} // namespace causes_detail

std::string quietMembers(const Record& record)
{
    std::string out;
    for (const auto& [name, member] : record.members)
        if (!member.tellsAll)
            out += (out.empty() ? "" : ", ") + name;
    return out;
}

std::string rulings::theMessage(const Repeat& repeat)
{
    return filled(Words::tr("The %1 notification"), {ordinalWords(repeat.number)});
}

std::string rulings::networkAdvice()
{
    return Words::tr("Check the network between the Alertmanagers: the cluster port (9094 by default) must be open for "
                     "UDP and TCP.");
}

std::string rulings::expectDuplicates()
{
    return Words::tr("No setting rules this out. A receiver should expect duplicates: they have the same groupKey.");
}

Explanation explainRepeat(const Repeat& repeat)
{
    Explanation out;
    for (const auto& cause : causes_detail::causesOf(repeat)) {
        auto ruling = cause.rule(repeat);
        if (ruling.is == Answer::Yes) {
            out.cause = cause.name;
            out.ruling = std::move(ruling);
            return out;
        }
        if (!ruling.text.empty())
            (ruling.is == Answer::No ? out.excluded : out.missing).push_back(std::move(ruling.text));
    }
    out.cause = "unknown";
    out.ruling = causes_detail::whatIsMissing(repeat);
    return out;
}

} // namespace halab::explain
