#pragma once

#include <QStringList>
#include <QWidget>

namespace halab::app {

/// How many seats are at which step: a part of the bar for each, as wide as its share.
class StepSpread : public QWidget {
    Q_OBJECT

public:
    explicit StepSpread(QWidget* parent = nullptr);
    /// The last one is "Done".
    void set(const QStringList& steps, const QList<int>& seats);

    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QStringList m_steps;
    QList<int> m_seats;
};

} // namespace halab::app
