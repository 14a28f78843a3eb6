#pragma once

// A test fixture that opens generated cluster files as a lab and runs it in the simulated world. It records selected
// alert, notification, target and silence events; see `recordedKinds` in the constructor.

#include "base/json.h"
#include "convert/cluster.h"
#include "host/vocabulary.h"
#include "lab/session.h"

#include <QTemporaryDir>

#include <algorithm>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace halab::test {

class OpenedCluster {
public:
    explicit OpenedCluster(const Result<convert::ClusterFiles>& cluster)
    {
        if (!cluster)
            qFatal("%s", cluster.error().toString().c_str());
        for (const std::string& note : convert::textsOf(cluster->notes))
            m_notes += note + "\n";
        m_labYaml = cluster->files.at("lab.yaml");
        const auto machine = makeMachineHost();
        const auto path = m_folder.path().toStdString();
        static const std::set<std::string> recordedKinds{kind::alertReceived, kind::alertFiring, kind::alertPostFailed,
            kind::notificationSent, kind::targetDown, kind::targetUp, kind::silenceCreated, kind::configReloaded};
        const auto listener = [this](const Event& event) {
            if (recordedKinds.contains(event.kind))
                m_events.push_back(event);
        };
        auto opened = convert::writeCluster(machine->host().disk(), path, *cluster)
            ? halab::lab::Session::open(
                  {.labFolder = path, .runtime = "simulated", .headless = true, .listener = listener})
            : fail(ErrorKind::NotFound, "cannot write " + path);
        if (!opened)
            qFatal("%s\n%s", opened.error().toString().c_str(), m_labYaml.c_str());
        m_session = std::move(*opened);
        m_session->run(1, halab::lab::RunUntil::Nothing);
    }

    halab::lab::Session& session() { return *m_session; }
    /// Returns the generated lab.yaml, including its notes, for failure messages.
    const char* labYaml() const { return m_labYaml.c_str(); }
    /// Returns true if `text` occurs in the notes that were produced when the cluster was converted to a lab.
    bool hasNote(const std::string& text) const { return m_notes.contains(text); }

    void runFor(Duration duration)
    {
        m_session->world().runUntil([] { return false; }, duration);
    }
    void stop(const std::string& node)
    {
        if (!m_session->perform({.fault = "stop", .node = node, .otherNode = {}}, halab::lab::Actor::Student))
            qFatal("%s cannot be stopped\n%s", node.c_str(), labYaml());
    }

    /// Counts the recorded events of `kind` that match all `fields`. Each entry is a field name and a substring that
    /// the field must contain. The special name "node" refers to the event's node.
    int count(std::string_view kind, const std::vector<std::pair<std::string, std::string>>& fields = {}) const
    {
        return int(std::ranges::count_if(m_events, [&](const Event& event) {
            return event.kind == kind && std::ranges::all_of(fields, [&](const auto& field) {
                return (field.first == "node" ? event.node : event.fieldText(field.first)).contains(field.second);
            });
        }));
    }
    int notificationCount(const std::string& alertName) const
    {
        return count(kind::notificationSent, {{"firing_names", alertName}});
    }

    json::Value getJson(const std::string& node, const std::string& path)
    {
        http::Request request;
        request.method = "GET";
        request.path = path;
        std::optional<std::string> body;
        m_session->request(node, request, std::chrono::seconds{5},
            [&](const Result<http::Response>& response) { body = response ? response->body : ""; });
        m_session->world().runUntil([&] { return body.has_value(); }, std::chrono::seconds{10});
        return json::parse(body.value_or("")).value_or(json::Value());
    }
    /// Returns how many cluster members the Alertmanager `node` sees, including itself.
    int memberCount(const std::string& node) { return int(getJson(node, "/api/v2/status")["cluster"]["peers"].size()); }

private:
    QTemporaryDir m_folder;
    std::string m_notes, m_labYaml;
    std::vector<Event> m_events;
    std::unique_ptr<halab::lab::Session> m_session;
};

} // namespace halab::test
