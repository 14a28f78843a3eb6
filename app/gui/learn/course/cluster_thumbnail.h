#pragma once

#include "gui/learn/course/lab_info.h"

#include <QWidget>

namespace halab::app {

/// A small diagram of a lab's cluster, with one column each for Prometheus servers, Alertmanagers and receivers.
class ClusterThumbnail : public QWidget {
    Q_OBJECT

public:
    explicit ClusterThumbnail(QWidget* parent = nullptr);
    void setLab(const LabInfo& lab);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    LabInfo m_lab;
};

} // namespace halab::app
