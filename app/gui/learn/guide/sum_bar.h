#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

#include <optional>
#include <vector>

namespace halab::app {

/// A stacked bar that splits a measured duration into its parts, with a marker at the student's prediction.
class SumBar : public QWidget {
    Q_OBJECT

public:
    explicit SumBar(QWidget* parent = nullptr);
    void set(const std::vector<lab::SumPart>& parts, std::optional<double> said);

    QSize sizeHint() const override { return {200, minimumSizeHint().height()}; }
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void eventWanted(quint64 event); ///< the event that ended the clicked part

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    bool event(QEvent* event) override;

private:
    QRectF partRect(std::size_t index) const;
    int partAt(const QPoint& place) const; ///< -1 if there is none
    double scale() const;
    QString partText(std::size_t index) const;
    bool hasRoom(std::size_t index) const;
    QString below() const; ///< labels that don't fit in the bar, drawn below it
    int lineHeight() const;

    std::vector<lab::SumPart> m_parts;
    std::optional<double> m_said;
};

/// Formats the parts as "0.5 + 4.0 + 2.0 = 6.5 s".
QString sumText(const std::vector<lab::SumPart>& parts);
/// Formats the parts as "0.5 scrape + 4.0 for + 2.0 group wait".
QString namedSum(const std::vector<lab::SumPart>& parts);

} // namespace halab::app
