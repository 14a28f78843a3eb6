#pragma once

#include <QString>

#include <string>

namespace halab::app {

/// A lab packed for sending to students: the files that lab.yaml refers to, without the teacher's notes.
struct ClassLabPackage {
    std::string bytes = {}; ///< The lab's files, packed for sending to students. Empty if the lab cannot be sent.
    /// If `bytes` is empty, why the lab cannot be sent. Otherwise an optional warning that the teacher must confirm.
    QString problem = {};
};

/// Packs the lab in `folder` for sending to students. Checks that it is small enough, that it supports the simulated
/// runtime, and whether it contains secrets.
ClassLabPackage packLabForClass(const QString& folder);

} // namespace halab::app
