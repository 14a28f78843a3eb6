#pragma once

#include "gui/teach/present/pair.h"

#include <QPointer>
#include <QWidget>

namespace halab::app {

class LabController;

/// Shows the states or configurations of two nodes side by side on the projector, with the differences highlighted.
class PairView : public QWidget {
    Q_OBJECT

public:
    explicit PairView(LabController& controller, QWidget* parent = nullptr);

    void showPair(const Pair& pair, const lab::SnapshotPtr& snapshot);
    void setLetters(int pixels);
    const PairSides& sides() const { return m_sides; }
    /// Returns true if configurations are being compared and both nodes have the same files and flags.
    bool isSame() const { return m_isSame; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void askForSettings();
    void paintSide(QPainter& painter, const QRectF& box, const QString& name, const QList<PairLine>& lines) const;

    LabController& m_controller;
    Pair m_pair;
    lab::SnapshotPtr m_snapshot;
    PairSides m_sides;
    bool m_isSame = false;
    int m_pixels = 24;
};

} // namespace halab::app
