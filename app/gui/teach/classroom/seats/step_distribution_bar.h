#pragma once

#include <QStringList>
#include <QWidget>

namespace halab::app {

/// A segmented bar that shows how many students are at each step. A segment's width reflects its share of the class.
class StepDistributionBar : public QWidget {
    Q_OBJECT

public:
    explicit StepDistributionBar(QWidget* parent = nullptr);
    /// Sets the title and the number of students for each step. The last entry stands for "Done".
    void setCounts(const QStringList& steps, const QList<int>& counts);

    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QStringList m_steps;
    QList<int> m_counts;
};

} // namespace halab::app
