#pragma once

// Chooses the releases of Prometheus and Alertmanager that an export is written for. By default they are those of the
// input.

#include "base/result.h"
#include "deploy/deployment.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::exports {

/// The variable in /etc/default by which a Debian export says that it needs Debian 13.
inline constexpr char debianReleaseVariable[] = "DEBIAN_RELEASE";

/// The releases that the user asks for, or that a deployment has.
struct ReleaseChoice {
    std::optional<deploy::Version> prometheus = {}, alertmanager = {}; ///< For the targets with images.
    bool needsDebian13 = false; ///< If false, the files also suit Debian 12.

    const std::optional<deploy::Version>& of(deploy::ServerKind kind) const
    {
        return kind == deploy::ServerKind::Prometheus ? prometheus : alertmanager;
    }
    bool operator==(const ReleaseChoice&) const = default;
};

/// The release of one program in an export.
struct ExportRelease {
    enum class Source {
        Input, ///< An image tag or a resource in the user's files.
        Design, ///< The release that the servers of a design emulate. It may be a default that nobody chose.
        Default, ///< The input names no release, or one that cannot run the pair.
        ExistingExport, ///< The export that is replaced has a newer release than the input.
        User,
        Debian12And13,
        Debian13,
    };

    deploy::ServerKind kind = deploy::ServerKind::Prometheus;
    deploy::Version version = {}; ///< For Debian, that of the oldest package that must accept the files.
    Source source = Source::Default;

    /// Returns the release as in base/release_flag.h, such as 305 or 28.
    int number() const;
    bool isDebianBuild() const { return source == Source::Debian12And13 || source == Source::Debian13; }
    /// Returns true if the release may lack settings that the input uses.
    bool mayLackSettings() const { return isDebianBuild() || source == Source::User; }
    std::string imageTag() const;
    /// Returns a name such as "Prometheus 2.53" or "Debian 12".
    std::string name() const;
    /// Returns true if the recommended release has a higher minor number, and the user has not asked for this one.
    bool isOutdated() const;
    /// Says why the export has this image, and names the recommended one if this is outdated. Not for Debian.
    std::string explainChoice() const;
};

/// Returns the release of the program's package in Debian 12 or 13.
ExportRelease debianReleaseOf(deploy::ServerKind kind, bool isDebian13);

/// Parses "v3.5.1", "3.5" for its last patch, or "recommended". Returns an error for other
/// texts, and for a release that does not exist or cannot run the pair.
Result<deploy::Version> parseExportVersion(deploy::ServerKind kind, const std::string& text);

/// Returns the newest releases that the files of `deployment` name.
ReleaseChoice releasesOf(const deploy::Deployment& deployment);

struct ExportPlan;

/// Returns the release for the plan's servers of `kind`. Adds a note if it is not that of the input.
ExportRelease chooseRelease(ExportPlan& plan, deploy::ServerKind kind);

/// Returns sentences about the outdated releases of a design, and about the images and settings of `exported` that are
/// too new for HA Lab to check.
std::vector<std::string> listReleaseCaveats(const ExportPlan& plan, const deploy::Deployment& exported);

/// Returns true unless the server is known or assumed to run Prometheus 2, as a package does.
bool runsPrometheus3(const deploy::DeployedServer& server);

/// The first key of a file that a release does not know.
struct UnknownKeyError {
    int line = 0;
    std::string key;
};

/// The result of loading a configuration or rule file as a release would.
struct LoadResult {
    std::string error = {}; ///< Empty if the release accepts the file.
    std::optional<UnknownKeyError> unknownKey = {};
};
LoadResult loadInRelease(const std::string& text, const ExportRelease& release, bool isRules);

} // namespace halab::exports
