#pragma once

// Derives the kind, version and flags of a server from its image and command line, for all sources.

#include "deploy/deployment.h"

#include <optional>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// Returns the image name without registry, path, tag and digest.
std::string_view imageName(std::string_view image);

/// Detects the server kind from the image name ("quay.io/prometheus/prometheus:v3.5.0"), the command's program, or
/// flags that only Prometheus or only Alertmanager has.
ServerKind detectServerKind(std::string_view image, const std::vector<SourceValue>& arguments);

/// Parses the version from an image tag such as "v3.5.0", "2.53" or "v0.28.1-distroless". Returns std::nullopt for tags
/// such as "latest" and "v3".
std::optional<Version> versionOfImage(std::string_view image);

/// Parses "--a=b", "--a b", "-a=b" and "--switch" (with an empty value) as the servers do. Skips flags whose name is
/// unresolved; the caller records that in `DeployedServer::areFlagsKnown`, see areAllFlagsKnown().
std::vector<ServerFlag> readFlags(const std::vector<SourceValue>& arguments);

/// Returns true if the command's flags go straight to the server. A command of only flags goes to the image's
/// entrypoint. A wrapper ("/start.sh --x") may add or drop flags.
bool startsServerDirectly(const std::vector<SourceValue>& command);
/// Returns true if no other program stands before the server in `command`, not even one that passes its flags on.
bool beginsWithServer(const std::vector<SourceValue>& command);

/// Returns true for images published by the Prometheus project. The content of other images with the same name is
/// unknown.
bool isOfficialImage(std::string_view image);

/// Returns true if the image starts the server without a wrapper, as the official images, their mirrors and some
/// vendors' images do.
bool hasDirectEntrypoint(std::string_view image);

/// Records in `server.gaps` that the server's flags are uncertain, if a wrapper script or a custom image may change
/// them. `hasEntrypoint` is true if the container specifies the program to start.
void addStartupGaps(DeployedServer& server, bool hasEntrypoint);

/// Adds a note about missing information (a Gap) to `server` if its release is unknown or only assumed. Clears
/// `server.version` if it cannot be a real release, as with the tag of some custom images.
void validateRelease(DeployedServer& server);

/// Returns false if an entire argument is unresolved, such as "$EXTRA_ARGS", and may therefore hold any flags.
bool areAllFlagsKnown(const std::vector<SourceValue>& arguments);

/// Returns the program whose main configuration file has this content, or ServerKind::Other.
ServerKind kindOfConfiguration(const yaml::Node* root);

} // namespace halab::deploy
