#pragma once

// Functions whose last bit is not the C library's, computed in the steps of Go's math package on amd64 (which takes
// its methods from Cephes, FreeBSD and SLEEF). Special values are as in C.

namespace halab::promql {

double goPow(double x, double y);
double goExp(double x);
double goExp2(double x);
double goLog(double x);
double goLog1p(double x);
double goLog2(double x);
double goLog10(double x);

double goSin(double x);
double goCos(double x);
double goTan(double x);
double goAsin(double x);
double goAcos(double x);
double goAtan(double x);
double goAtan2(double y, double x);

double goSinh(double x);
double goCosh(double x);
double goTanh(double x);
double goAsinh(double x);
double goAcosh(double x);
double goAtanh(double x);

} // namespace halab::promql
