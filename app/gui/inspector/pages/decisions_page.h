#pragma once

#include "gui/inspector/pages/card_page.h"

namespace halab::app {

/// What an Alertmanager decided about each group of alerts, and its place among the members, by which it waits.
class DecisionsPage : public CardPage {
    Q_OBJECT

public:
    DecisionsPage(LabAccess&, QWidget* parent);

    void show(const Inspected& what) override;
    void follow(const Inspected& what) override { show(what); } // waits count down
};

} // namespace halab::app
