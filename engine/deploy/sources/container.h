#pragma once

// Describes a container as read from a compose file, script or Dockerfile, and converts it to a Server.

#include "deploy/sources/source.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::deploy {

/// A mount of a container, or a path that was copied into its image.
struct Volume {
    /// A bind mount of a host file or folder, a named or anonymous Docker volume, or a tmpfs.
    enum class Type { Folder, Named, Anonymous, Memory };

    Type type = Type::Folder;
    Text source; ///< The volume name, or a host path that is absolute or relative to the user's working directory.
    std::string target; ///< Path inside the container.
    std::optional<Document> document; ///< The content, if the mounted file is defined inline.
    Answer isNetworkFileSystem = Answer::Unknown;
    bool isCopied = false; ///< True if copied into the image, so writes to it do not persist.
    Place place;
};

/// The settings of one container, independent of the format they were read from. Fields that Server also has mean the
/// same as there.
struct Container {
    std::string name, site, machine;
    Place place;
    Text image;
    std::optional<std::vector<Text>> entrypoint, arguments; ///< std::nullopt means the image's default.
    std::map<std::string, Text> environment;
    bool isEnvironmentKnown = true;
    std::vector<Volume> volumes;
    std::vector<Published> published;
    /// Host names by which other containers reach this one.
    std::vector<std::string> names;
    /// Whether it can detect the address at which its peers reach it.
    Answer knowsItsAddress = Answer::Unknown;
    /// True if other machines reach it only through published ports.
    bool isBehindPorts = false;
    /// Identifies the Swarm nodes that may run it. Data stored on one node is not available on the others.
    std::string nodes;
    bool carriesVolumesOver = false; ///< True if Compose reuses its anonymous volumes when recreating it.
    std::vector<Gap> gaps = {};
};

/// Parses "[ADDRESS:][HOST_PORT:]CONTAINER_PORT[/PROTOCOL]", which may contain ranges, and adds the result to `ports`.
/// Unresolved parts stay unspecified.
void addPublished(std::vector<Published>& ports, const Text& written);
/// Adds `port` to `ports`, merging it with an entry for the same port and the other protocol.
void addPublished(std::vector<Published>& ports, const Published& port);

/// Parses "SOURCE:TARGET[:MODE]" or a bare target, as used by `docker run` and Compose. Does not resolve the source
/// path.
Volume readVolume(const Text& written);

/// Returns true if the input contains a file or folder with this path.
bool isAtHand(const Reading& reading, const std::string& name);

/// Returns the published ports through which peers on other machines reach the server's gossip port, or one closed port
/// if there are none.
std::vector<Published> gossipWays(const Server& server);

/// Returns a gap saying that `hostPath` on the server's machine is assumed to be a copy of the input file or folder
/// `inputPath`.
Gap assumedCopy(const std::string& path, const std::string& name, const Place& place);
/// Returns a gap saying that the environment file `file` is not among the input files.
Gap missingVariables(const Text& file);

/// Assigns `server` to a new resource whose replica count is unknown.
void addUncounted(Deployment& deployment, Server& server);

/// Builds the server that runs in `container`, with its flags, files and storage, including the defaults of the
/// official images.
Server makeServer(Reading& reading, const Container& container);

} // namespace halab::deploy
