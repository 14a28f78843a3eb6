#pragma once

#include "gui/teach/present/projector_content.h"

#include <QPointer>
#include <QWidget>

namespace halab::app {

class LabController;

/// Shows the states or configurations of two nodes side by side on the projector, with the differences highlighted.
class NodeComparisonView : public QWidget {
    Q_OBJECT

public:
    explicit NodeComparisonView(LabController& controller, QWidget* parent = nullptr);

    void showComparison(const ProjectorContent& content, const lab::SnapshotPtr& snapshot);
    void setFontPixels(int pixels);
    const SideBySideComparison& sides() const { return m_sides; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void fetchSettings();
    void paintSide(QPainter& painter, const QRectF& box, const QString& name, const QList<SideBySideLine>& lines) const;

    LabController& m_controller;
    ProjectorContent m_content;
    lab::SnapshotPtr m_snapshot;
    SideBySideComparison m_sides;
    bool m_hasIdenticalSettings = false;
    int m_fontPixels = 24;
};

} // namespace halab::app
