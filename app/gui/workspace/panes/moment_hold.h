#pragma once

#include "exercise/snapshot.h"

#include <QObject>

#include <memory>

namespace halab::app {

class LabController;

/// Decides whether the picture and the story hold a deciding moment. They do while the guide shows a finished step,
/// until the student returns to the present or acts on the cluster. A pause with a text of its own takes precedence.
class MomentHold : public QObject {
    Q_OBJECT

public:
    MomentHold(LabController& controller, QObject* parent);

    /// Sets the zero-based finished step that the guide shows, or -1.
    void setShownStep(int step);
    /// Returns to the present until the guide shows another step.
    void release();

Q_SIGNALS:
    /// `moment` is nullptr for the present.
    void changed(const std::shared_ptr<const halab::lab::DecidingMoment>& moment);

private:
    void refresh();

    LabController& m_controller;
    std::shared_ptr<const lab::DecidingMoment> m_moment;
    int m_step = -1;
    bool m_isReleased = false;
};

} // namespace halab::app
