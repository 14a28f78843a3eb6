#pragma once

#include <QString>

#include <string>

namespace halab::app {

/// A lab as a class sends it: what lab.yaml names, without the teacher's notes.
struct LabParcel {
    std::string bytes = {}; ///< empty: it cannot be sent
    QString objection = {}; ///< why not; with bytes: what the teacher has to agree to first
};

LabParcel parcelOf(const QString& folder);

} // namespace halab::app
