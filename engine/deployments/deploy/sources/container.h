#pragma once

// Describes a container as read from a compose file, script or Dockerfile, and converts it to a DeployedServer.

#include "deploy/sources/source.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::deploy {

/// A mount of a container, or a path that was copied into its image.
struct ContainerVolume {
    /// A bind mount of a host file or folder, a named or anonymous Docker volume, or a tmpfs.
    enum class Type { Bind, Named, Anonymous, Tmpfs };

    Type type = Type::Bind;
    /// The volume name, or a host path that is absolute or relative to the user's working directory.
    SourceValue source;
    std::string target; ///< Path inside the container.
    std::optional<SourceDocument> document; ///< The content, if the mounted file is defined inline.
    Tristate isNetworkFileSystem = Tristate::Unknown;
    /// True if the file was copied into the container image rather than mounted. Writes to such a file do not persist.
    bool isCopied = false;
    SourceLocation location;
};

/// The settings of one container, independent of the file format that they were read from. For undocumented fields, see
/// the DeployedServer fields of the same name.
struct DockerContainer {
    std::string name, site, machine;
    SourceLocation location;
    SourceValue image;
    /// The container's entrypoint and its command arguments. Each is std::nullopt if the image's default applies.
    std::optional<std::vector<SourceValue>> entrypoint, arguments;
    std::map<std::string, SourceValue> environment;
    bool isEnvironmentKnown = true;
    std::vector<ContainerVolume> volumes;
    std::vector<PublishedPort> publishedPorts;
    /// Host names by which other containers reach this one.
    std::vector<std::string> names;
    /// Whether the container can detect an address of its own that its peers can reach.
    Tristate detectsOwnAddress = Tristate::Unknown;
    /// True if other machines can reach the container only through published ports.
    bool needsPublishedPorts = false;
    bool mayHaveSidecars = false;
    /// Identifies the Swarm nodes that may run the container. It is part of the storage identity, because nodes do not
    /// share their local data.
    std::string nodeConstraints;
    /// True if the container keeps its anonymous volumes when Compose recreates the container.
    bool reusesAnonymousVolumes = false;
    PlatformSettings platform = {};
    std::vector<Gap> gaps = {};
};

/// Parses a Docker port mapping, "[ADDRESS:][HOST_PORT:]CONTAINER_PORT[/PROTOCOL]", and adds it to `ports`. Ports may
/// be ranges. A part whose value is unknown is left unset.
void addPublishedPort(std::vector<PublishedPort>& ports, const SourceValue& spec);
/// Adds `port` to `ports`. If an entry has the same port, host port and address, adds the protocols of `port` to that
/// entry instead.
void addPublishedPort(std::vector<PublishedPort>& ports, const PublishedPort& port);

/// Parses "SOURCE:TARGET[:MODE]" or a bare target, as used by `docker run` and Compose. Does not resolve the source
/// path.
ContainerVolume parseVolume(const SourceValue& spec);

/// Returns true if the input contains a file or folder with this path.
bool hasInputPath(const DeploymentInput& input, const std::string& name);

/// Returns the published ports through which peers on other machines reach the server's gossip port. If there are none,
/// returns a single entry that allows neither TCP nor UDP.
std::vector<PublishedPort> findGossipPorts(const DeployedServer& server);

/// Returns a Gap that records an assumption: `hostPath` on the server's machine is a copy of `inputPath`, a file or
/// folder in the input.
Gap assumedCopyGap(const std::string& hostPath, const std::string& inputPath, const SourceLocation& location);
/// Returns a note about missing information (a Gap): the environment file `file` is not among the input files.
Gap missingEnvFileGap(const SourceValue& file);

/// Records that the number of replicas of `server` is unknown, by assigning the server to a new WorkloadResource
/// without a replica count.
void markReplicaCountUnknown(Deployment& deployment, DeployedServer& server);

/// Builds the server that runs in `container`, with its flags, files and storage, including the defaults of the
/// official images.
DeployedServer makeServer(DeploymentInput& input, const DockerContainer& container);

} // namespace halab::deploy
