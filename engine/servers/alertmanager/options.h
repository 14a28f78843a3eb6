#pragma once

// The flags of `alertmanager` (spec §5.4), with the defaults of a safe program: it listens
// on the loopback only, unless told otherwise.

#include "alertmanager/defaults.h"
#include "alertmanager/gossip/peer.h"
#include "alertmanager/config/matcher_utf8.h"
#include "alertmanager/traits.h"
#include "base/flags.h"
#include "base/release_flag.h"
#include "base/result.h"
#include "base/time.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::alertmanager {

struct Options {
    explicit Options(const Traits& release)
        : like(release.name)
    {
    }

    std::string like; ///< the release that the node answers as
    std::string configFile = "alertmanager.yml";
    std::string storagePath = "data/";
    Duration retention = defaultRetention;
    Duration maintenanceInterval = std::chrono::minutes{15};
    bool snapshotsOnly = false; ///< changes are stored by maintenance and a graceful stop alone, as the original does
    Duration alertGcInterval = std::chrono::minutes{30};
    std::vector<std::string> webListenAddresses; ///< empty = 127.0.0.1:9093
    std::string webConfigFile; ///< empty = plain HTTP for everybody
    bool systemdSocket = false; ///< refused at the start
    std::string externalUrl, routePrefix;
    long long getConcurrency = 0; ///< of GET requests; 0 or less: as many as processors, at least 8
    Duration webTimeout{}; ///< 0 or less: none
    long long silencesMax = 0, silenceBytesMax = 0; ///< 0 = any number, any size
    long long alertsPerName = 0; ///< 0 = any number
    bool logSilences = false;
    Duration startDelay{}; ///< from the start of the node on nothing is told for so long
    Duration groupMaintenanceInterval = std::chrono::seconds{30};
    /// Without a listen address the node is not clustered.
    PeerOptions cluster = onLoopback();
    std::string clusterTlsConfig; ///< a file; empty = gossip over UDP and TCP
    std::vector<std::string> features; ///< of --enable-feature: each may be several, comma separated
    std::string logLevel = "info", logFormat = "logfmt";
    std::map<std::string, std::string> environment; ///< of the process; a lab's node has one of its own
    std::vector<std::string> notices; ///< about flags of other times that were translated (--mesh.peer)

    bool clustered() const { return !cluster.listenAddress.empty(); }
    const Traits& traits() const { return releaseFor(like); }

private:
    static PeerOptions onLoopback()
    {
        PeerOptions options;
        options.listenAddress = "127.0.0.1:9094";
        return options;
    }
};

/// What --enable-feature asks for.
struct Features {
    MatcherMode matcherMode = MatcherMode::Classic;
    bool receiverNames = false, alertNames = false, groupKeys = false; ///< as labels of metrics
    std::vector<std::string> notices; ///< for the log, a sentence each
};
/// Without any, matchers are read as the release does by itself. Errors in the words of later versions: `unknown option
/// 'x' for --enable-feature`, `cannot have both classic and UTF-8 modes enabled`.
Result<Features> featuresOf(const std::vector<std::string>& features, const Traits& traits);

/// A flag that only a later release knows: `unknown long flag '--x': it is known since 0.30, start with --like=0.33`.
/// Since 0.34 also an interval or a timeout that is not positive.
Status checkRelease(const Options& options);
/// What the releases know of a flag; nothing for one that none of them has, and our nodes neither.
std::optional<ReleaseFlag> releaseFlag(std::string_view name);

/// Binds every flag to `options`. Inside a lab the listen addresses default to the host's own (":9093", ":9094").
void bindFlags(Flags& flags, Options& options);

} // namespace halab::alertmanager
