#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

#include <optional>
#include <vector>

namespace halab::app {

/// A measured time as the sum of what it was spent on, with a mark at what somebody had said.
class SumBar : public QWidget {
    Q_OBJECT

public:
    explicit SumBar(QWidget* parent = nullptr);
    void set(const std::vector<lab::SumPart>& parts, std::optional<double> said);

    QSize sizeHint() const override { return {200, minimumSizeHint().height()}; }
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void eventWanted(quint64 event); ///< at which a part ended

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    bool event(QEvent* event) override;

private:
    QRectF partRect(std::size_t index) const;
    int partAt(const QPoint& place) const; ///< -1: none
    double scale() const; ///< pixels a second
    QString partText(std::size_t index) const;
    bool hasRoom(std::size_t index) const;
    QString below() const; ///< the names that have no room in the bar
    int lineHeight() const;

    std::vector<lab::SumPart> m_parts;
    std::optional<double> m_said;
};

/// "0.5 + 4.0 + 2.0 = 6.5 s".
QString sumText(const std::vector<lab::SumPart>& parts);
/// "0.5 scrape + 4.0 for + 2.0 group wait".
QString namedSum(const std::vector<lab::SumPart>& parts);

} // namespace halab::app
