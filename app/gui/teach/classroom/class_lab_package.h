#pragma once

#include <QString>

#include <string>

namespace halab::app {

/// A lab packed for sending to students: the files that lab.yaml refers to, without the teacher's notes and secrets.
struct ClassLabPackage {
    std::string bytes = {}; ///< The lab's files, packed for sending to students. Empty if the lab cannot be sent.
    QString problem = {}; ///< Why the lab cannot be sent.
};

/// Packs the lab in `folder` for sending to students. Checks that it is small enough, and that it supports the
/// simulated runtime.
ClassLabPackage packLabForClass(const QString& folder);

} // namespace halab::app
