#pragma once

// Asks the nodes' public HTTP APIs on behalf of whoever looks: from the student's own host, at
// a bounded rate, and sooner when something happened at a node.

#include "host/http/client.h"
#include "exercise/api_response.h"
#include "exercise/cluster_view.h"

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace halab::lab {

class Poller {
public:
    /// `webOf` gives a node's port, and the path below which it answers. `pace` stretches the intervals when the world runs fast (≥ 1).
    using Web = std::pair<std::uint16_t, std::string>;
    Poller(Host& student, std::function<Web(const std::string&)> webOf, std::function<double()> pace);

    /// The newest answer; nullptr before the first. Keeps asking for 5 s after the last call.
    const ApiResponse* get(const std::string& node, const std::string& path);
    /// The same without asking for more.
    const ApiResponse* known(const std::string& node, const std::string& path) const;
    /// For who may want to see it at any time: asks when something has happened there, and else as rarely as `every`.
    /// In real time, a large answer is asked for more rarely.
    void keep(const std::string& node, const std::string& path, Duration every);
    /// What the nodes' APIs said last, but for questions with parameters: for who keeps the past.
    std::vector<ResponseView> answers() const;
    /// Returns a number that changes when a response differs from the last one, or is the first after touch().
    std::uint64_t version() const { return m_versions; }
    /// Something happened there: what it said before may be old.
    void touch(const std::string& node);
    /// It is gone: forget what it said and what was asked.
    void drop(const std::string& node);
    /// Sends what is due.
    void tick(const std::function<bool(const std::string&)>& isUp);

    /// The longest an answer lags behind the trace, without a slow network.
    Duration delay() const;

private:
    struct Resource {
        ApiResponse sample;
        std::shared_ptr<const std::string> kept; ///< the sample's text, for answers()
        bool answered = false, changed = true;
        Time askedAt = zeroTime;
        Time wantedAt{}, keptAt{};
        Duration keptEvery{};
        Call call;
    };

    Duration gapOf(const Resource& resource, bool isWanted) const;
    void take(const std::string& path, Time askedAt, http::Response answer, Resource& resource);
    void ask(const std::string& node, const std::string& path, Resource& resource);

    Host& m_student;
    std::function<Web(const std::string&)> m_webOf;
    std::function<double()> m_pace;
    http::Client m_client;
    std::map<std::pair<std::string, std::string>, Resource> m_resources;
    std::uint64_t m_versions = 0;
};

} // namespace halab::lab
