#pragma once

#include "exercise/exercise.h"
#include "host/world.h"

#include <QString>

#include <optional>

namespace halab::app {

/// What the student has agreed to when opening a lab from elsewhere. It holds for exactly what was opened: a lab whose
/// files have changed is another one.
class Agreement {
public:
    explicit Agreement(const lab::Exercise& exercise);

    std::optional<Reach> remembered() const;
    void remember(Reach reach) const;
    /// A short name of the content, to keep apart labs that call themselves the same.
    QString shortName() const { return m_digest.left(8); }

private:
    QString m_digest;
};

} // namespace halab::app
