#pragma once

// A container, as compose files, scripts and images describe it, and the server that it is.

#include "deploy/sources/source.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::deploy {

struct Volume {
    enum class Type {
        Folder,
        Named,
        Anonymous,
        Memory
    }; ///< a folder or file of the machine, a volume of Docker, tmpfs

    Type type = Type::Folder;
    Text source; ///< a path as seen from where the user stands, or the volume's name
    std::string target; ///< within the container
    std::optional<Document> document; ///< of a file whose text stands where it is mounted
    Answer isNetworkFileSystem = Answer::Unknown;
    bool isCopied = false; ///< into the image: nothing that is written there stays
    Place place;
};

struct Container {
    std::string name, site, machine;
    Place place;
    Text image;
    std::optional<std::vector<Text>> entrypoint, arguments; ///< nothing = as the image has them
    std::map<std::string, Text> environment;
    bool isEnvironmentKnown = true;
    std::vector<Volume> volumes;
    std::vector<Published> published;
    std::vector<std::string> names;
    Answer knowsItsAddress = Answer::Unknown;
    bool isBehindPorts = false;
    std::string nodes; ///< of a Swarm, that may run it: what is kept on one is not there on the others
    bool carriesVolumesOver = false; ///< those without a name, when compose replaces it
    std::vector<Gap> gaps = {};
};

/// "[ADDRESS:][OUTSIDE:]INSIDE[/PROTOCOL]" with ranges; what is not known in it stays open. Adds to a port that is
/// there for the other protocol.
void addPublished(std::vector<Published>& ports, const Text& written);
void addPublished(std::vector<Published>& ports, const Published& port);

/// "SOURCE:TARGET[:MODE]", or a target alone, as both `docker run` and compose have it. The source stays as it is
/// written.
Volume readVolume(const Text& written);

/// Whether a file or folder of that name is among the user's.
bool isAtHand(const Reading& reading, const std::string& name);

/// The ports that let peers on other machines through to where this one gossips; a closed one if there is none.
std::vector<Published> gossipWays(const Server& server);

/// The user's file or folder `name` is taken for what a server finds at `path` of its machine.
Gap assumedCopy(const std::string& path, const std::string& name, const Place& place);
Gap missingVariables(const Text& file);

/// For a server of which there may be any number.
void addUncounted(Deployment& deployment, Server& server);

/// Its flags, files and data, also those that the programs' own images bring.
Server makeServer(Reading& reading, const Container& container);

} // namespace halab::deploy
