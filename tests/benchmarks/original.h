#pragma once

// Command lines for benchmarking our Alertmanager against the upstream Alertmanager. By default the installed upstream
// binary is used. HALAB_LIKE can name another release ("0.28", "0.33"). The upstream binary then comes from the folder
// HALAB_ORIGINALS, as in the tests, and our Alertmanager emulates that release.

#include <cstdlib>
#include <string>
#include <vector>

namespace halab::benchmark {

inline std::string environmentValue(const char* name, const std::string& fallback = {})
{
    const char* value = std::getenv(name); // NOLINT(concurrency-mt-unsafe): before any thread
    return value && *value ? value : fallback;
}

/// Returns the upstream release that the benchmark compares against, from the environment variable HALAB_LIKE. An empty
/// string means the installed release.
inline std::string comparedRelease() { return environmentValue("HALAB_LIKE"); }

inline std::vector<std::string> upstreamAlertmanagerCommand()
{
    const auto release = comparedRelease();
    if (release.empty() || release == "0.25")
        return {"prometheus-alertmanager"};
    const auto folder = environmentValue("HALAB_ORIGINALS", environmentValue("HOME") + "/.cache/halab/originals");
    return {folder + (release == "0.28" ? "/trixie" : "/sid") + "/usr/bin/prometheus-alertmanager"};
}

inline std::vector<std::string> halabAlertmanagerCommand(const std::string& halab)
{
    const auto release = comparedRelease();
    return release.empty() ? std::vector<std::string>{halab, "alertmanager"}
                           : std::vector<std::string>{halab, "alertmanager", "--like=" + release};
}

} // namespace halab::benchmark
