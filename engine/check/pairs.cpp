// Lint rules for redundant servers: Prometheus replicas must have the same configuration, and every server must be
// monitored by another one.

#include "base/durations.h"
#include "base/words.h"
#include "check/expressions.h"
#include "check/families.h"
#include "check/server_facts.h"
#include "deploy/yaml_values.h"
#include "promql/engine.h"

#include <algorithm>
#include <cctype>
#include <map>
#include <set>
#include <utility>

namespace halab::deploy::lint {

namespace pairs {

/// The rules and scrape jobs of one Prometheus, in a form that can be compared with those of its replicas.
struct Work {
    const Server& server;
    std::map<std::string, std::pair<std::string, Place>> alerts; ///< canonical definition and location, by alert name
    std::set<std::string> recordings;
    std::map<std::string, std::string> jobs;
    std::map<std::string, std::set<std::string>> targets; ///< excludes the replicas themselves
    std::set<std::string> ownJobs; ///< jobs that scrape only the replicas, such as "prom-a" with localhost:9090
};

/// Replaces the names of both servers and their machines in `text` with "~".
std::string withoutNames(std::string text, const Server& a, const Server& b)
{
    auto names = a.names;
    names.insert(names.end(), b.names.begin(), b.names.end());
    names.insert(names.end(), {a.name, a.machine, b.name, b.machine});
    std::ranges::sort(names, [](const std::string& a, const std::string& b) { return a.size() > b.size(); });
    for (const std::string& name : names) {
        constexpr std::size_t shortest = 3; // a shorter name could be part of an unrelated word
        for (auto at = text.find(name); name.size() >= shortest && at != std::string::npos;
             at = text.find(name, at + 1))
            text.replace(at, name.size(), "~");
    }
    return text;
}

/// Compares two texts, ignoring the names of both servers. These legitimately differ in addresses, sidecars and labels.
bool areSame(const std::string& a, const Server& first, const std::string& b, const Server& other)
{
    return a == b || withoutNames(a, first, other) == withoutNames(b, first, other);
}

bool areSame(const Work& a, const Work& b, const std::set<std::string>& its, const std::set<std::string>& others)
{
    return its.size() == others.size() &&
        std::ranges::equal(
            its, others, [&](const std::string& x, const std::string& y) { return areSame(x, a.server, y, b.server); });
}

std::string sayingOf(const View& view, const AlertRule& alert)
{
    const auto* expression = view.expressionOf(alert);
    std::string out = expression != nullptr ? promql::printExpr(*expression) : alert.expression.value;
    out += " for " + formatDuration(alert.holds.value_or(Duration{}));
    for (const auto& [name, value] : alert.labels)
        out.append(" ").append(name).append("=").append(value);
    return out;
}

Work workOf(const View& view, const Group& group, const Server& server)
{
    Work out{server, {}, {}, {}, {}, {}};
    const PrometheusSetup& setup = *server.prometheus;
    for (const AlertRule& alert : setup.alerts) {
        auto& known = out.alerts[alert.name.value];
        known.first += sayingOf(view, alert) + "\n";
        known.second = alert.place;
    }
    out.recordings = setup.recordings;
    const auto isOfThePair = [&](const Text& target) {
        const Reach reach = view.reach(server, target, Kind::Prometheus);
        const auto mayBeIt = [&](const Server* one) { return !one->areNamesKnown && reach.port == webPortOf(*one); };
        return isLoopback(hostAndPort(target.value).host) ||
            (!reach.isKnown && std::ranges::any_of(group.servers, mayBeIt)) ||
            std::ranges::any_of(reach.servers,
                [&](const Server* one) { return std::ranges::find(group.servers, one) != group.servers.end(); }) ||
            std::ranges::any_of(view.reach(server, target, Kind::Other).servers,
                [](const Server* one) { return one->flag("prometheus.url") != nullptr; }); // its own sidecar
    };
    for (const ScrapeJob& job : setup.jobs) {
        out.jobs[job.name.value] += job.settings;
        if (job.targets.discovered.empty() && std::ranges::all_of(job.targets.fixed, isOfThePair))
            out.ownJobs.insert(job.name.value);
        for (const Text& target : job.targets.fixed)
            if (!isOfThePair(target))
                out.targets[job.name.value].insert(target.value);
    }
    return out;
}

struct Difference {
    Place place;
    std::string message;
    Aspect aspect = Aspect::Rules;
};

std::optional<Difference> alertDifference(const Work& a, const Work& b)
{
    const Server& first = a.server;
    const Server& other = b.server;
    const auto only = [](const std::string& name, const Server& has, const Server& lacks) {
        return filled(Words::tr("The alert %1 exists on %2 but not on %4. If %3 fails, the alert cannot fire."),
            {name, has.name, has.name, lacks.name});
    };
    for (const auto& [name, saying] : a.alerts) {
        const auto its = b.alerts.find(name);
        if (its == b.alerts.end())
            return Difference{.place = saying.second, .message = only(name, first, other)};
        if (!areSame(saying.first, first, its->second.first, other))
            return Difference{.place = its->second.second,
                .message = filled(Words::tr("The alert %1 is different on %2 and %3. It may fire on only one of them."),
                    {name, first.name, other.name})};
    }
    for (const auto& [name, saying] : b.alerts)
        if (!a.alerts.contains(name))
            return Difference{.place = saying.second, .message = only(name, other, first)};
    return std::nullopt;
}

/// Returns a scrape job in which the two servers differ, or nullptr.
const ScrapeJob* differentJob(const Work& a, const Work& b)
{
    const auto isTheSame = [&](const std::string& name) {
        const auto its = a.jobs.find(name);
        const auto others = b.jobs.find(name);
        if ((its == a.jobs.end() || a.ownJobs.contains(name)) && (others == b.jobs.end() || b.ownJobs.contains(name)))
            return true; // nobody-watches covers missing self-monitoring
        if (its == a.jobs.end() || others == b.jobs.end() || !areSame(its->second, a.server, others->second, b.server))
            return false;
        const auto targetsOf = [&](const Work& work) {
            const auto found = work.targets.find(name);
            return found == work.targets.end() ? std::set<std::string>{} : found->second;
        };
        return areSame(a, b, targetsOf(a), targetsOf(b));
    };
    for (const Work* work : {&b, &a})
        for (const ScrapeJob& job : work->server.prometheus->jobs)
            if (!isTheSame(job.name.value))
                return &job;
    return nullptr;
}

std::optional<Difference> otherDifference(const Work& a, const Work& b)
{
    const PrometheusSetup& its = *a.server.prometheus;
    const PrometheusSetup& others = *b.server.prometheus;
    const std::string both = filled(Words::tr("%1 and %2"), {a.server.name, b.server.name});
    const auto differ = [](Duration x, Duration y) {
        return x != y && x != Duration{} && y != Duration{};
    }; // 0 means unknown
    if (differ(its.scrapeInterval, others.scrapeInterval) || differ(its.evaluationInterval, others.evaluationInterval))
        return Difference{.place = others.place,
            .message = filled(
                Words::tr("%1 have different scrape or evaluation intervals. Alerts may fire at different times."),
                {both}),
            .aspect = Aspect::Jobs};
    if (areRulesAtHand(its) && areRulesAtHand(others) && !areSame(a, b, a.recordings, b.recordings))
        return Difference{.place = others.place,
            .message = filled(
                Words::tr("%1 have different recording rules. Alerts that use them may fire on only one server."),
                {both})};
    const ScrapeJob* job = its.areJobsKnown && others.areJobsKnown ? differentJob(a, b) : nullptr;
    if (job == nullptr)
        return std::nullopt;
    return Difference{.place = job->place,
        .message = filled(Words::tr("%1 differ in the scrape job %2. Some alerts may fire on only one server."),
            {both, job->name.value}),
        .aspect = Aspect::Jobs};
}

/// Returns whether relabelling drops the alert for all Alertmanagers, judging by the labels of its rule and the
/// external labels.
Answer isDropped(const Server& server, const AlertRule& alert)
{
    const PrometheusSetup& setup = *server.prometheus;
    auto given = externalLabelsOf(server);
    if (!given || !setup.isAlertRelabellingKnown ||
        !std::ranges::all_of(setup.alertmanagers, &AlertmanagerTargets::isAlertRelabellingKnown))
        return Answer::Unknown;
    for (const auto& label : alert.labels)
        (*given)[label.first] = label.second;
    (*given)["alertname"] = alert.name.value;
    auto labels = model::Labels::from({given->begin(), given->end()});
    // The labels of the series are unknown, so a `keep` rule that uses one would wrongly appear to drop the alert.
    const auto asksSeries = [&](const prometheus::RelabelConfig& rule) {
        return rule.action == prometheus::RelabelAction::Keep &&
            std::ranges::any_of(rule.sourceLabels, [&](const std::string& name) { return !given->contains(name); });
    };
    if (std::ranges::any_of(setup.alertRelabelling, asksSeries))
        return Answer::Unknown;
    const auto dropsIt = [&](const AlertmanagerTargets& entry) {
        auto its = labels;
        return std::ranges::none_of(entry.alertRelabelling, asksSeries) &&
            !prometheus::relabel(its, entry.alertRelabelling);
    };
    return !prometheus::relabel(labels, setup.alertRelabelling) ||
            (!setup.alertmanagers.empty() && std::ranges::all_of(setup.alertmanagers, dropsIt))
        ? Answer::Yes
        : Answer::No;
}

std::optional<Difference> relabellingDifference(const Server& a, const Server& b)
{
    for (const AlertRule& alert : a.prometheus->alerts) {
        const Answer its = isDropped(a, alert), others = isDropped(b, alert);
        if (its == others || its == Answer::Unknown || others == Answer::Unknown)
            continue;
        const Server &drops = its == Answer::Yes ? a : b, &sends = its == Answer::Yes ? b : a;
        return Difference{.place = drops.prometheus->place,
            .message = filled(
                Words::tr("%1 drops the alert %2 by alert_relabel_configs. If %3 fails, nobody is notified of it."),
                {drops.name, alert.name.value, sends.name}),
            .aspect = Aspect::Configuration};
    }
    return std::nullopt;
}

void lookForDifferences(const View& view, Report& report)
{
    for (const Group& group : view.groups()) {
        const Server& first = *group.servers.front();
        if (group.kind != Kind::Prometheus || group.servers.size() < 2 || !first.prometheus)
            continue;
        const Work work = workOf(view, group, first);
        for (const Server* other : group.servers) {
            const bool isOneResource = !first.resource.empty() && first.resource == other->resource;
            if (other == &first || isOneResource || !other->prometheus)
                continue;
            const Work others = workOf(view, group, *other);
            const bool areAlertsKnown = areRulesAtHand(*first.prometheus) && areRulesAtHand(*other->prometheus);
            auto difference = areAlertsKnown ? alertDifference(work, others) : std::nullopt;
            if (!difference)
                difference = otherDifference(work, others);
            if (!difference)
                difference = relabellingDifference(first, *other);
            if (!difference)
                continue;
            report.add({&first, other}, difference->place, difference->message).aspect = difference->aspect;
            break;
        }
    }
}

/// Records which servers are scraped by another server, as far as the files show. Resolves each target only once.
class Watched {
public:
    explicit Watched(const View& view)
    {
        for (const Server& watcher : view.deployment().servers) {
            if (!watcher.prometheus)
                continue;
            if (!watcher.prometheus->areJobsKnown)
                m_anybody.add(watcher);
            for (const ScrapeJob& job : watcher.prometheus->jobs) {
                if (!job.targets.discovered.empty())
                    m_anybody.add(watcher);
                for (const Text& target : job.targets.fixed)
                    for (const Kind kind : {Kind::Prometheus, Kind::Alertmanager})
                        add(watcher, kind, view.reach(watcher, target, kind));
            }
        }
    }

    Answer isWatched(const Server& server) const
    {
        if (m_servers.contains(&server))
            return Answer::Yes;
        const bool mayBe = m_anybody.includeOther(server) || std::ranges::any_of(m_ports, [&](const auto& entry) {
            const auto& [place, watchers] = entry;
            return place.first == server.kind && watchers.includeOther(server) &&
                View::mayMean({.servers = {}, .port = place.second, .isKnown = false}, server);
        });
        return mayBe ? Answer::Unknown : Answer::No;
    }

private:
    /// A summary of a set of scrapers that is just enough to rule out a server scraping only itself.
    struct Watchers {
        const Server* first = nullptr;
        bool areMore = false;

        void add(const Server& watcher)
        {
            areMore = areMore || (first != nullptr && first != &watcher);
            first = first == nullptr ? &watcher : first;
        }
        bool includeOther(const Server& server) const { return first != nullptr && (areMore || first != &server); }
    };

    void add(const Server& watcher, Kind kind, const Reach& reach)
    {
        for (const Server* server : reach.servers)
            if (server != &watcher && server->kind == kind)
                m_servers.insert(server);
        if (!reach.isKnown)
            m_ports[{kind, reach.port}].add(watcher);
    }

    std::set<const Server*> m_servers;
    Watchers m_anybody; ///< these may scrape any server
    /// Scrapers that have a target whose host cannot be resolved, by server kind and target port.
    std::map<std::pair<Kind, std::uint16_t>, Watchers> m_ports;
};

void lookForUnwatched(const View& view, Report& report)
{
    const bool isAnybodyWatching =
        std::ranges::any_of(view.deployment().servers, [](const Server& one) { return one.prometheus.has_value(); });
    const Watched watched(view);
    for (const Group& group : view.groups()) {
        // A lone Prometheus cannot report its own failure. The rule "single" covers that case.
        if (!isAnybodyWatching || (group.kind == Kind::Prometheus && group.servers.size() < 2))
            continue;
        std::vector<const Server*> alone;
        std::ranges::copy_if(group.servers, std::back_inserter(alone),
            [&](const Server* one) { return watched.isWatched(*one) == Answer::No; });
        if (!alone.empty())
            report.add(alone.front()->place,
                filled(Words::tr("No other server scrapes %1, so nobody would notice a failure there."),
                    {spokenNames(alone)}));
    }
}

bool hasWord(std::string_view text, std::string_view word)
{
    const auto isLetter = [](char c) {
        return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == ':';
    };
    for (auto at = text.find(word); at != std::string_view::npos; at = text.find(word, at + 1)) {
        const auto end = at + word.size();
        if ((at == 0 || !isLetter(text[at - 1])) && (end == text.size() || !isLetter(text[end])))
            return true;
    }
    return false;
}

/// Returns true if the series is `up` or is recorded from it. An empty name and a recording rule that is not defined
/// here also count.
bool isAboutUp(const PrometheusSetup& setup, const std::string& series)
{
    if (series.empty() || series == "up")
        return true;
    if (series.find(':') == std::string::npos)
        return false;
    const std::string head = series + " = ";
    const auto recorded =
        std::ranges::find_if(setup.recordings, [&](const std::string& one) { return one.starts_with(head); });
    return recorded == setup.recordings.end() || hasWord(*recorded, "up");
}

/// Returns true if `series` is a metric through which other servers reveal the loss of an Alertmanager.
bool tellsOfOthers(Kind kind, std::string_view series)
{
    return kind == Kind::Alertmanager &&
        (series.starts_with("alertmanager_cluster_") || series.starts_with("prometheus_notifications_"));
}

/// A job and target through which a Prometheus may scrape a given server. `target` is nullptr for service discovery.
struct Watching {
    const ScrapeJob* job;
    const Text* target;
    bool isSure; ///< false if the address may belong to another server
};

std::vector<Watching> waysToWatch(const View& view, const Server& watcher, const Server& server)
{
    std::vector<Watching> out;
    for (const ScrapeJob& job : watcher.prometheus->jobs) {
        for (const Text& target : job.targets.fixed)
            if (const Reach reach = view.reach(watcher, target, server.kind);
                reach.includes(server) || View::mayMean(reach, server))
                out.push_back({&job, &target, reach.includes(server)});
        if (!job.targets.discovered.empty())
            out.push_back({&job, nullptr, false});
    }
    return out;
}

/// Returns true if the selector's job and instance matchers may match the target of `path`.
bool mayMean(const promql::VectorSelector& selector, const Watching& way)
{
    const auto isSaid = [&](std::string_view label) { return way.job->settings.find(label) != std::string::npos; };
    if (way.job->path.empty() || isSaid("\"job\"") || isSaid("\"instance\""))
        return true; // the job may override the default job and instance labels
    return lint::mayMean(selector, *way.job) &&
        std::ranges::all_of(selector.matchers, [&](const model::Matcher& matcher) {
            return matcher.name() != "instance" || way.target == nullptr || matcher.matches(way.target->value);
        });
}

/// Returns true if the alert may fire when the server that is scraped through `paths` goes down.
bool mayNotice(const View& view, const PrometheusSetup& setup, const AlertRule& alert, Kind kind,
    const std::vector<Watching>& ways)
{
    const auto* expression = view.expressionOf(alert);
    if (expression == nullptr)
        return true;
    const auto isMeant = [&](const promql::VectorSelector* selector) {
        return std::ranges::any_of(ways, [&](const Watching& way) { return mayMean(*selector, way); });
    };
    const auto all = allSelectors(*expression), missed = missedSeries(*expression);
    const std::string_view own = kind == Kind::Prometheus ? "prometheus_" : "alertmanager_";
    return std::ranges::any_of(all,
               [&](const auto* one) {
                   return (isAboutUp(setup, one->name) || tellsOfOthers(kind, one->name)) && isMeant(one);
               }) ||
        std::ranges::any_of(missed, [&](const auto* one) { return one->name.starts_with(own) && isMeant(one); });
}

/// Returns the setup of a Prometheus that scrapes the server but has no alert for its outage. Returns nullptr if such
/// an alert may exist, or if nothing scrapes the server.
const PrometheusSetup* lacksAlertAbout(const View& view, const Server& server)
{
    const PrometheusSetup* out = nullptr;
    for (const Server& watcher : view.deployment().servers) {
        if (&watcher == &server || !watcher.prometheus)
            continue;
        const PrometheusSetup& setup = *watcher.prometheus;
        const auto ways = waysToWatch(view, watcher, server);
        const bool isNoticed = std::ranges::any_of(
            setup.alerts, [&](const AlertRule& alert) { return mayNotice(view, setup, alert, server.kind, ways); });
        if (isNoticed || !areRulesAtHand(setup) || !setup.areJobsKnown)
            return nullptr;
        if (std::ranges::any_of(ways, &Watching::isSure) && !setup.alerts.empty() && maySendAlerts(setup))
            out = &setup;
    }
    return out;
}

/// Returns true if alerts may be evaluated by a ruler that receives the samples, or by a Prometheus whose configuration
/// is unknown.
bool mayBeAlertedElsewhere(const View& view)
{
    return std::ranges::any_of(view.deployment().servers, [](const Server& one) {
        const bool isHidden = one.kind == Kind::Prometheus && !one.prometheus;
        return isHidden || (one.prometheus && !one.prometheus->sendsTo.empty()) ||
            one.image.find("thanos") != std::string::npos;
    });
}

void lookForUnnoticed(const View& view, Report& report)
{
    if (mayBeAlertedElsewhere(view))
        return;
    for (const Group& group : view.groups()) {
        if (group.servers.size() < 2)
            continue;
        std::vector<const Server*> unnoticed;
        const PrometheusSetup* where = nullptr;
        for (const Server* server : group.servers) {
            const bool isExpected = !view.deployment().isLab || server->isWatched;
            if (const PrometheusSetup* setup = isExpected ? lacksAlertAbout(view, *server) : nullptr) {
                unnoticed.push_back(server);
                where = where == nullptr ? setup : where;
            }
        }
        if (where != nullptr)
            report.add(where->ruleFiles.empty() ? where->place : where->ruleFiles.front().place,
                filled(unnoticed.size() == 1 ? Words::tr("If %1 stops, no alert fires.")
                                             : Words::tr("If one of %1 stops, no alert fires."),
                    {spokenNames(unnoticed)}));
    }
}

} // namespace pairs

const Rule prometheusServersDiffer{
    .id = "prometheus-servers-differ",
    .severity = Severity::Error,
    .found = "Redundant Prometheus servers have different rules, targets, relabelling or intervals. Their order does "
             "not matter, and neither do texts that name a server of the pair.",
    .happens = "Some alerts depend on a single server, and nobody notices.",
    .fix = Words::marked("Use the same configuration and rule files on all of them."),
    .evidence = "https://prometheus.io/docs/introduction/faq/ "
                "https://prometheus-operator.dev/docs/platform/high-availability/",
    .look = pairs::lookForDifferences,
};

const Rule nobodyWatches{
    .id = "nobody-watches",
    .severity = Severity::Warning,
    .found = "A Prometheus server or an Alertmanager is not scraped by any other server.",
    .happens =
        "One server of a pair fails, and the other one takes over. You only notice when the second one fails, too.",
    .fix = Words::marked("Add all servers as targets to every Prometheus, with an alert on up == 0."),
    .evidence = "https://prometheus.io/docs/practices/alerting/",
    .look = pairs::lookForUnwatched,
};

const Rule downWithoutAlert{
    .id = "down-without-alert",
    .severity = Severity::Warning,
    .found = "A Prometheus server or an Alertmanager of a pair is scraped by another server, but no alert asks whether "
             "it is up.",
    .happens =
        "One server of a pair fails, and the other one takes over. You only notice when the second one fails, too.",
    .fix = Words::marked("Add an alert on up == 0 for the job that scrapes these servers."),
    .evidence = "https://prometheus.io/docs/practices/alerting/",
    .look = pairs::lookForUnnoticed,
};

} // namespace halab::deploy::lint
