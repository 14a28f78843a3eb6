#pragma once

// The diagram of a pair, in which the new servers have a dashed green outline.

#include "cluster/picture/sheet.h"
#include "pairing/pair.h"

#include <QWidget>

namespace halab::app {

/// Returns an empty sheet if the pair cannot run as a lab. May be called on any thread.
lab::picture::DiagramSheet buildPairSheet(const pairing::PairResult& result);

class PairPicture : public QWidget {
public:
    using QWidget::QWidget;

    void setSheet(lab::picture::DiagramSheet sheet);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    lab::picture::DiagramSheet m_sheet;
};

} // namespace halab::app
