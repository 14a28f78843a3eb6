#pragma once

// An Alertmanager's configuration under test: what its own parts decide about an alert, and which lines made them.

#include "alertmanager/dispatch/route.h"
#include "alertmanager/inhibit/inhibitor.h"
#include "base/yaml.h"
#include "routetest/test_file.h"

#include <memory>

namespace halab::deploy::routetest {

using alertmanager::Route;

class Routing {
public:
    /// The error has no secret of the file.
    static Result<std::unique_ptr<Routing>> load(
        const Disk& disk, const std::string& file, const alertmanager::Traits& traits);
    Routing(alertmanager::Config config, const alertmanager::Traits& traits);

    const alertmanager::Config& config() const { return m_config; }
    const alertmanager::Traits& traits() const { return m_traits; }
    const Route& root() const { return *m_root; }

    /// "alertmanager.yml:12: route {team="db"} → db-pager"
    std::string text(const Route& route) const;
    /// Where its group_by is written, there or above it.
    std::string groupByText(const Route& route) const;
    /// Why the time intervals of a route mute it at `now`, or do not.
    std::string intervalsText(const Route& route, Time now) const;
    bool isMuted(const Route& route, Time now) const;
    /// "alertmanager.yml:30: " of an entry of `receivers` or `inhibit_rules`.
    std::string placeOf(std::string_view list, std::size_t index) const;
    std::string placeOfReceiver(const std::string& name) const;
    /// For each route of a receiver, why it does not take the alert.
    Names whyNotTo(const std::string& receiver, const model::Labels& alert) const;

private:
    /// By Route::index().
    struct Written {
        const Route* route;
        const alertmanager::RouteConfig* config;
        const Route* parent;
    };
    void note(const Route& route, const alertmanager::RouteConfig& config, const Route* parent);
    const Written& written(const Route& route) const { return m_written[static_cast<std::size_t>(route.index())]; }
    std::string placeOf(const Route& route, const char* key = "") const;
    std::string whyNotTaken(const Route& route, const model::Labels& alert) const;

    const alertmanager::Config m_config;
    const alertmanager::Traits& m_traits;
    std::unique_ptr<Route> m_root;
    std::vector<Written> m_written;
    yaml::Node m_document;
};

/// What keeps the alerts of one case from being notified. Each answer is a line with its place; empty: nothing does.
class Holds {
public:
    /// `routing` and `test` must outlive this.
    Holds(const Routing& routing, const TestCase& test, std::string file);

    /// It may inhibit others from now on.
    void add(const alertmanager::AlertPtr& alert);
    std::string inhibition(const model::Labels& alert, Time now) const;
    std::string silence(const model::Labels& alert, Time now) const;
    /// For each rule, why it does not inhibit the alert.
    Names whyNotInhibited(const model::Labels& alert) const;

private:
    const Routing& m_routing;
    const TestCase& m_test;
    std::string m_file;
    std::vector<alertmanager::InhibitRule> m_rules;
};

/// As a sender would hand it in at the start of the case.
alertmanager::Alert alertOf(const TestAlert& alert, const TestCase& test);

/// "tests.yml:7: "
std::string placeText(const std::string& file, int line);

} // namespace halab::deploy::routetest
