#pragma once

#include "exercise/incident_report.h"

#include <QVariantAnimation>
#include <QWidget>

namespace halab::app {

/// Draws the pager of an incident, with the messages of one outage.
class PagerCard : public QWidget {
    Q_OBJECT

public:
    explicit PagerCard(QWidget* parent);

    /// Shows the messages of `outage` below `caption`. A lit pager has the colour of notifications.
    void showOutage(const QString& caption, const lab::OutageRecord& outage, bool isLit);
    /// Makes the pager glow for a moment, and shake unless the user prefers less motion.
    void ring();

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void paintMessages(QPainter& painter, QRectF area) const;

    QString m_caption;
    lab::OutageRecord m_outage;
    bool m_isLit = false;
    QVariantAnimation m_ringing;
};

} // namespace halab::app
