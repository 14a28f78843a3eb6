#pragma once

#include "exercise/exercise.h"
#include "host/world.h"

#include <QString>

#include <optional>

namespace halab::app {

/// Stores the network access that the student granted to an external lab. The consent is tied to a hash of the lab's
/// content, so it no longer applies once the files change.
class LabConsent {
public:
    explicit LabConsent(const lab::Exercise& exercise);

    /// Returns the network access granted earlier, or std::nullopt if there is no saved consent.
    std::optional<Reach> load() const;
    void save(Reach reach) const;
    /// Returns a short hash of the content, which distinguishes labs with the same name.
    QString shortDigest() const { return m_digest.left(8); }

private:
    QString m_digest;
};

} // namespace halab::app
