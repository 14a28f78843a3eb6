#pragma once

// What a lab is allowed when it is opened, and what is said before one from elsewhere is.

#include "base/flags.h"
#include "exercise/exercise.h"
#include "lab/session.h"

#include <string>
#include <vector>

namespace halab::app {

/// The flags that let a lab and the world around it reach each other; the same wherever a lab is opened.
class OpeningFlags {
public:
    void bindTo(Flags& flags);
    void applyTo(lab::SessionOptions& options) const;

private:
    std::string m_network = "lab";
    bool m_openToPages = false;
    std::vector<std::string> m_binaries;
};

/// Whether the program itself brings the lab in this folder.
bool isProgramsOwn(const std::string& folder);

/// Writes to standard error what a lab from elsewhere starts, and which addresses a lab names that are none of its own.
/// `options` are those that it is opened with. Says nothing of a lab that cannot be read: opening it tells why.
void announceOpening(const lab::SessionOptions& options);

} // namespace halab::app
