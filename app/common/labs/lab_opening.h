#pragma once

// The permissions that a lab is opened with, and the notice printed before opening a third-party lab.

#include "base/flags.h"
#include "exercise/exercise.h"
#include "lab/session.h"

#include <string>
#include <vector>

namespace halab::app {

/// The flags that control access between a lab and its environment: --allow-network, --open-to-pages and --binaries.
/// Shared by all commands that open a lab.
class LabAccessFlags {
public:
    void registerFlags(Flags& flags);
    void applyTo(lab::SessionOptions& options) const;

private:
    std::string m_allowedNetwork = "lab";
    /// Whether web pages of any origin may send requests to the nodes.
    bool m_openToPages = false;
    std::vector<std::string> m_binaryFolders;
};

/// Returns true if the lab in `folder` ships with HA Lab.
bool isBuiltInLab(const std::string& folder);

/// Prints to standard error the nodes that a lab starts, the ports it publishes and the files it reads. Does so only
/// for a third-party lab or one that refers to external addresses. Pass the `options` with which the lab will be
/// opened. Prints nothing for an unreadable lab, since opening it reports the error.
void printLabAccessNotice(const lab::SessionOptions& options);

} // namespace halab::app
